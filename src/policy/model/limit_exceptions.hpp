// Applies exceptions: limits with `exception` or `until`, whose bounds (min and max) replace those
// of other limits for some tenants or namespaces. A "dated" exception is one with `until`.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// A dated exception replaces any other limit, one for tenants replaces one for a whole namespace,
// and each replaces a plain limit. An exception in a weaker mode replaces nothing, because its
// tenants would be left without a bound.
[[nodiscard]] bool may_replace(const Limit& exception, const Limit& general);

// Returns the limits that hold in the namespace, of which a tenant must meet all that apply.
// Without a time, every dated exception has ended. A namespace that is not known excludes no limit,
// and lifts no bound for all tenants.
[[nodiscard]] std::vector<Limit> limits_at(std::optional<std::string_view> namespace_name,
                                           std::optional<std::chrono::sys_seconds> now,
                                           std::vector<Limit> limits);

// Returns the most work that it takes to match a tenant's name with all globs of the limit.
[[nodiscard]] GlobCost cost_of_names(const Limit& limit);

}  // namespace tempo_admission::policy
