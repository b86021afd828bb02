// Builds a tree of values from parts of others, so that each key and value still knows where it is
// written. Knows nothing of charts.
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

// Empty if the value is null or not a string.
[[nodiscard]] std::string_view string_of(const yaml::Value* value);

[[nodiscard]] bool is_text(const yaml::Value* value);

// As the `if` of a template decides. A null pointer is false.
[[nodiscard]] bool is_true(const yaml::Value* value);

// Returns the name in lower case and without separators, so that "per_tenant_overrides" and
// "perTenantOverrides" compare equal.
[[nodiscard]] std::string folded(std::string_view name);

[[nodiscard]] inline std::string path_below(std::string_view parent, std::string_view key) {
  return std::string(parent).append(parent.empty() ? "" : ".").append(key);
}

// The member at a path ("tempo.retention"); null if there is none.
[[nodiscard]] const yaml::Member* member_at(const yaml::Value& value, std::string_view path);

// The same, or else the member at the longest start of the path.
[[nodiscard]] const yaml::Member* nearest_member(const yaml::Value& value, std::string_view path);

// The same, but missing members are added, and count as written at the key of `cause`, if given.
yaml::Member& make_member(yaml::Value& value, std::string_view path,
                          const yaml::Member* cause = nullptr);

// A text that is the same for equal values, whatever their order of keys, quotes and comments.
[[nodiscard]] std::string canonical_text(const yaml::Value& value);

// Clears all source positions.
void clear_source_positions(yaml::Value& value);

// What a null does to a member that the lower mapping has. Helm removes those of a chart's own
// values, and mergeOverwrite replaces them.
enum class Nulls : unsigned char { remove, replace };

// Mappings are merged, and anything else is replaced. Keys that both have count as those of
// `upper`.
void overlay(yaml::Value& lower, yaml::Value upper, Nulls nulls);

}  // namespace tempo_admission::helm
