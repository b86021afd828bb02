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

// Returns whether `exception` outranks `general` on the same field. The ranks, from the lowest, are
// a plain limit, an exception for namespaces, one for tenants, and a dated one. The exception's
// mode must be at least as strict, or its tenants would be left without an enforced bound.
[[nodiscard]] bool takes_precedence(const Limit& exception, const Limit& general);

// Returns the limits that hold in the namespace at this time, with the exceptions applied. If the
// time is unknown, dated exceptions count as ended. If the namespace is unknown, the limits of all
// namespaces are kept, apart from the exceptions for whole namespaces.
[[nodiscard]] std::vector<Limit> limits_at(std::optional<std::string_view> namespace_name,
                                           std::optional<std::chrono::sys_seconds> now,
                                           std::vector<Limit> limits);

// Returns the most work that it takes to match a tenant's name with all globs of the limit.
[[nodiscard]] GlobCost cost_of_names(const Limit& limit);

}  // namespace tempo_admission::policy
