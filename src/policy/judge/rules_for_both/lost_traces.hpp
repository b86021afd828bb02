// Finds the traces that an update loses, by comparing the stored object with the new one.
#pragma once

#include <span>
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// `evaluations` has the object once for each rule that has checked it, in policy order. Each
// finding is added to the evaluation for its file. This reuses what the rules have parsed, and
// spends the stored object's budget of work.
void note_lost_traces(std::span<ConfigMapUnderRule* const> evaluations);

// Warns if the decision refuses the tenants of an upgrade to Tempo 3. Helm then still stores the
// new tempo.yaml, and leaves the old compactor.
void warn_of_half_upgrade(const Review& review, Decision& decision);

}  // namespace tempo_admission::policy
