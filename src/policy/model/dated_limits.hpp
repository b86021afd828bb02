// Limits with `until`: exceptions that take the place of other bounds for some tenants, and then
// end.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// Plain limits, of which a tenant must meet all that apply. Without a time, every exception has
// ended.
[[nodiscard]] std::vector<Limit> limits_at(std::optional<std::chrono::sys_seconds> now,
                                           std::vector<Limit> limits);
[[nodiscard]] std::vector<RetentionLimit> limits_at(std::optional<std::chrono::sys_seconds> now,
                                                    std::vector<RetentionLimit> limits);

}  // namespace tempo_admission::policy
