// A policy can limit what a tenant's entry in the overrides file sets, such as the ingestion rate.
// This header checks the ways around the policy's limits: the defaults in tempo.yaml, Tempo's
// flags, and Tempo's API for overrides.
#pragma once

#include <span>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Checks the Tempo to which the reviewed ConfigMap belongs. An evaluation is that ConfigMap as one
// rule of the policy sees it, and `evaluations` has one for each rule that selects the ConfigMap.
//
// Returns a partial decision for each rule that has findings. Rules without an evaluation can have
// findings too: a rule may select only the ConfigMap with the overrides, and still limit the
// defaults in the ConfigMap with tempo.yaml.
[[nodiscard]] std::vector<Decision> check_default_limits(
    std::span<ConfigMapUnderRule* const> evaluations);

}  // namespace tempo_admission::policy
