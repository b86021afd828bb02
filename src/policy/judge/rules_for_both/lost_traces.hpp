// Lost traces in an update: the stored and the new object are all that is known of Tempo before and
// after it.
#pragma once

#include <span>
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// `judged` are the rules that have judged the object, in policy order. Each finding joins the part
// of the rule for its file. It reuses what the rules have read, and charges the stored object's
// budget.
void note_lost_traces(std::span<ConfigMapUnderRule* const> judged);

// Warns if the decision refuses the tenants of an upgrade to Tempo 3. Helm then still stores the
// new tempo.yaml, and leaves the old compactor.
void warn_of_half_upgrade(const Review& review, Decision& decision);

}  // namespace tempo_admission::policy
