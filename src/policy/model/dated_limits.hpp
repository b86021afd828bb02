// Limits with `until`: exceptions that take the place of other bounds for some tenants, and then
// end.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// An exception in a weaker mode replaces nothing, because its tenants would be left without a
// bound.
[[nodiscard]] bool may_replace(const Limit& exception, const Limit& general);

// Plain limits, of which a tenant must meet all that apply. Without a time, every exception has
// ended.
[[nodiscard]] std::vector<Limit> limits_at(std::optional<std::chrono::sys_seconds> now,
                                           std::vector<Limit> limits);

}  // namespace tempo_admission::policy
