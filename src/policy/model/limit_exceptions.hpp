// A limit in a policy restricts one of Tempo's settings. An "exception" is a limit whose bounds
// (min and max) replace the bounds of a general limit, for some tenants or namespaces:
//
//   - {path: ingestion.rate_limit_bytes, max: 10MB}
//   - {path: ingestion.rate_limit_bytes, max: 50MB, tenants: [shop], exception: true}
//
// A "dated" exception also has a last day, `until`.
#pragma once

#include <chrono>
#include <optional>
#include <string_view>
#include <vector>

#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// Returns whether `exception` may replace the bounds of `general`. Both must restrict the same
// setting, and the exception must have the higher rank:
//
//   plain limit < exception for namespaces < exception for tenants < dated exception
//
// The exception's mode must also be at least as strict. Otherwise an exception that only warns
// would leave its tenants without any enforced bound.
[[nodiscard]] bool takes_precedence(const Limit& exception, const Limit& general);

// Returns the policy's limits that apply in the namespace at this time, with the exceptions
// applied. For example, if an exception gives the tenant "shop" a `max` of 50MB, the general `max`
// no longer applies to "shop".
//
// If the time is unknown, dated exceptions count as ended. If the namespace is unknown, the limits
// of every namespace apply, but an exception for a whole namespace does not.
[[nodiscard]] std::vector<Limit> limits_at(std::optional<std::string_view> namespace_name,
                                           std::optional<std::chrono::sys_seconds> now,
                                           std::vector<Limit> limits);

// Estimates the CPU instructions for matching one tenant's name against all globs of the limit.
// Callers use the estimate to cap the work of an admission request.
[[nodiscard]] GlobCost cost_of_names(const Limit& limit);

}  // namespace tempo_admission::policy
