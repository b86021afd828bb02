// Decides which rules select the new or the stored object of a review.
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// Returns whether the rule is on, and is for this operation and this kind of object.
[[nodiscard]] bool is_for_request(const TextRule& rule, const Review& review);

// Returns the ConfigMap as this rule sees it, or nullopt if the rule selects neither object. In the
// upgrade of a chart, the rule for the new version takes the place of the one for the old.
[[nodiscard]] std::optional<ConfigMapUnderRule> under_rule(const Review& review,
                                                           const TextRule& rule,
                                                           ReviewReadings& readings);

}  // namespace tempo_admission::policy
