// Finds the globs that cannot match what their author meant.
#pragma once

#include <cstdint>

#include "policy/model/object_filter.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Says what a glob names. `any` is for a user, a label's value, or a tenant whose name may be
// invalid. A port is named without wildcards.
enum class NameOf : std::uint8_t { any, namespace_name, object, tenant, port };

// Warns if the glob looks like a regular expression, or if no valid name can match it.
void warn_if_unmatchable(const Location& glob, NameOf name_kind);

// Reads a list of globs, and calls warn_if_unmatchable() for each.
[[nodiscard]] Globs read_name_globs(const Location& location, NameOf name_kind);

}  // namespace tempo_admission::policy
