// The JSON objects of the admin API of Grafana Enterprise Traces.
#pragma once

#include <map>
#include <nlohmann/json.hpp>
#include <string>

namespace tempo_admission::provision {

using Json = nlohmann::json;

struct AdminKind {
  const char* name;
  const char* path;
};
inline constexpr AdminKind tenant_kind{"tenant", "tenants"};
inline constexpr AdminKind policy_kind{"access policy", "accesspolicies"};
inline constexpr AdminKind token_kind{"token", "tokens"};
inline constexpr AdminKind cluster_kind{"cluster", "clusters"};

// Maps names to objects. Each object is kept as complete JSON, because an update must preserve the
// fields that this program does not know.
using AdminObjects = std::map<std::string, Json>;

// Returns null if `object` is not an object or has no such member.
[[nodiscard]] inline const Json& member(const Json& object, const char* name) {
  static const Json null;
  const auto found = object.find(name);
  return found == object.end() ? null : *found;
}

// Returns the member's string value, or "" if the member is missing or is not a string.
[[nodiscard]] inline std::string string_member(const Json& object, const char* name) {
  const Json& value = member(object, name);
  return value.is_string() ? value.get<std::string>() : std::string();
}

}  // namespace tempo_admission::provision
