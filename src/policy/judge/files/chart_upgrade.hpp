// Rules may divide the versions of a chart between them. Finds the updates that move a ConfigMap
// from one such rule to another.
#pragma once

#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// Returns true if only the version in the chart's label takes the ConfigMap out of `from`, and `to`
// checks the same files afterwards.
[[nodiscard]] bool upgrade_moves(const Review& review, const TextRule& from, const TextRule& to);

}  // namespace tempo_admission::policy
