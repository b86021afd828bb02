// Helpers for reading and merging trees of values, so that each key and value keeps its source
// position.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/yaml/kinds.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::helm {

using yaml::find_member;
using yaml::Member;
using yaml::NodeKind;
using yaml::Value;

// Returns "" if the pointer is null or the value is not a string.
[[nodiscard]] std::string_view string_of(const yaml::Value* value);

[[nodiscard]] bool is_text(const yaml::Value* value);

// Returns whether a Go template's `if` treats the value as true. A null pointer is false.
[[nodiscard]] bool is_true(const yaml::Value* value);

// Returns the name in lower case and without separators, so that "per_tenant_overrides" and
// "perTenantOverrides" compare equal.
[[nodiscard]] std::string folded(std::string_view name);

[[nodiscard]] inline std::string path_below(std::string_view parent, std::string_view key) {
  return std::string(parent).append(parent.empty() ? "" : ".").append(key);
}

// Returns the member at a path such as "tempo.retention", or null if there is none.
[[nodiscard]] const yaml::Member* member_at(const yaml::Value& value, std::string_view path);

// Returns the member at the longest prefix of `path` that exists, or null if none does.
[[nodiscard]] const yaml::Member* nearest_member(const yaml::Value& value, std::string_view path);

// Returns the member at `path`, creating any missing members. They get the source position of
// `cause`, if it is given.
yaml::Member& make_member(yaml::Value& value, std::string_view path,
                          const yaml::Member* cause = nullptr);

// Returns a string that is the same for equal values, regardless of key order, quoting and
// comments.
[[nodiscard]] std::string canonical_text(const yaml::Value& value);

void clear_source_positions(yaml::Value& value);

// How overlay() treats a null in the overriding mapping. Helm removes the chart's default for that
// key, while the template function mergeOverwrite replaces the value with null.
enum class Nulls : unsigned char { remove, replace };

// Merges `upper` into `lower`: mappings are merged, and anything else is replaced. A key in both
// gets its source position from `upper`.
void overlay(yaml::Value& lower, yaml::Value upper, Nulls nulls);

}  // namespace tempo_admission::helm
