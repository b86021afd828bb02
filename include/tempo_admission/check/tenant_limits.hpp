// Computes the effective limits of each tenant from the files of its installation.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include <nlohmann/json.hpp>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

// The effective value of one of Tempo's per-tenant limits. It never contains a credential.
struct Limit {
  enum class From : std::uint8_t { unknown, tenant, wildcard, defaults, builtin, unset };

  From from = From::unknown;
  nlohmann::json value = {};
  std::string text = "unknown";  // human-readable; equal values have equal text
  std::uint64_t size = 0;        // in bytes or nanoseconds
  Place place = {{}, 0};         // the file is empty if the user did not write the value
  // A tenant's entry does not inherit Tempo's defaults. If the entry omits this limit, and the
  // default differs from the resulting value, this is that default as text.
  std::string uninherited_default = {};
};
[[nodiscard]] constexpr std::string_view to_string(Limit::From from) {
  constexpr std::array names = {"unknown", "tenant", "wildcard", "defaults", "builtin", "unset"};
  return names.at(static_cast<std::size_t>(from));
}
using Limits = std::map<std::string, Limit, std::less<>>;  // by path

// A limit that is always shown in a table of tenants.
struct MainTenantLimit {
  std::string_view path;
  std::string_view title;
  bool is_number = true;
};
inline constexpr auto main_limits = std::to_array<MainTenantLimit>({
    {"ingestion.rate_limit_bytes", "rate"},
    {"ingestion.burst_size_bytes", "burst"},
    {"ingestion.max_traces_per_user", "live traces"},
    {"global.max_bytes_per_trace", "trace size"},
    {"compaction.block_retention", "retention"},
    {.path = "metrics_generator.processors", .title = "processors", .is_number = false},
});

// Returns the short title if `path` is one of `main_limits`, and otherwise the path itself.
[[nodiscard]] std::string column_title_for_field(std::string_view path);

struct TenantLimits {
  discovery::Installation installation;
  std::set<std::string> notes = {};  // why some limits are unknown
  // The limits that each tenant's entry sets. "*" applies to all tenants without an entry.
  std::map<std::string, Limits> tenants = {};
  // For every limit, the value that a tenant gets if its entry omits that limit.
  Limits omitted = {};
  std::map<std::string, nlohmann::json> tokens = {};  // each declared tenant's active tokens
  // The following three flags are false if the answer is uncertain.
  bool lacks_persistent_volume = false;  // The local backend loses its traces with the pod.
  // Tempo tells throttled clients when to retry, for the tenants that set `retry_info_enabled`.
  bool sends_retry_hints = false;
  bool has_overrides_api = false;

  // Returns a tenant's effective limit, whether or not the tenant has an entry. `path` must be a
  // key of `omitted`.
  [[nodiscard]] const Limit& of(const std::string& tenant, std::string_view path) const {
    const Limits& block = tenants.at(tenants.contains(tenant) ? tenant : "*");
    const auto explicit_limit = block.find(path);
    return (explicit_limit != block.end() ? explicit_limit : omitted.find(path))->second;
  }
  [[nodiscard]] bool is_rate_per_distributor() const {
    return of("*", "ingestion.rate_strategy").value == "local";
  }
};

// Computes the limits of one installation. A limit is known only if it is the same for all Tempo
// versions and charts that the installation may run.
[[nodiscard]] TenantLimits compute_tenant_limits(const policy::Policy& policy,
                                                 const policy::Terms& terms,
                                                 const ResolvedInstallation& resolved);

// Computes the limits of every installation, and adds the tokens of the declared tenants.
[[nodiscard]] std::vector<TenantLimits> tenant_limits(const policy::Policy& policy,
                                                      const policy::Terms& terms,
                                                      const ResolvedInstallations& installations);

}  // namespace tempo_admission::check
