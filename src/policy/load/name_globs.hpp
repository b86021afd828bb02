// Finds the globs that cannot match what their author meant.
#pragma once

#include <cstdint>

#include "policy/model/object_filter.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// any: a user, a label's value, or a tenant whose name may be invalid. A port is named without
// wildcards.
enum class NameOf : std::uint8_t { any, namespace_name, object, tenant, port };

void warn_if_unmatchable(const Location& glob, NameOf what);

// As read_globs(), with that warning for each.
[[nodiscard]] Globs read_name_globs(const Location& location, NameOf what);

}  // namespace tempo_admission::policy
