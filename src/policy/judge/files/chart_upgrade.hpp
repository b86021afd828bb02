// A rule of the policy can select ConfigMaps by the chart version in their label helm.sh/chart. For
// example, one rule may be for "tempo-distributed <2" and another for "tempo-distributed >=2". An
// upgrade of the chart then moves a ConfigMap from the first rule to the second, which must not be
// mistaken for an escape from the policy.
#pragma once

#include "policy/judge/review.hpp"
#include "policy/model/text_rule.hpp"

namespace tempo_admission::policy {

// Returns whether the update under review is a chart upgrade that moves the ConfigMap from the rule
// `from` to the rule `to`. `from` must stop selecting the ConfigMap only because of the new chart
// version. `to` must select the updated ConfigMap, and check the same files.
[[nodiscard]] bool chart_upgrade_switches_rule(const Review& review, const TextRule& from,
                                               const TextRule& to);

}  // namespace tempo_admission::policy
