// Applies the policy's limits to what tenants get from outside their entries: the defaults of
// tempo.yaml, flags, and Tempo's API for overrides.
#pragma once

#include <span>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// `evaluations` has the object once for each rule that selects it. Returns a part of the decision
// for each rule whose limit is broken, which need not be one of those rules.
[[nodiscard]] std::vector<Decision> check_default_limits(
    std::span<ConfigMapUnderRule* const> evaluations);

}  // namespace tempo_admission::policy
