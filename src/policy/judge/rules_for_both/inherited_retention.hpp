// The policy can limit how long tenants keep their traces, as in `retention: [{min: 30d}]`. A
// tenant without a retention in the overrides file inherits one, usually from tempo.yaml, so only
// both files together show whether that tenant meets the limit.
#pragma once

#include <span>

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Checks the inherited retentions against the policy's limits, if both files are at hand.
//
// An evaluation is the reviewed ConfigMap with the findings of one rule. `evaluations` covers all
// rules that have checked the ConfigMap, in the order of the policy. Each violation is added to one
// of the evaluations, unless a rule has already reported it. No message quotes a file of another
// ConfigMap, because the user may have no right to read that file.
void note_inherited_retention(std::span<ConfigMapUnderRule* const> evaluations);

}  // namespace tempo_admission::policy
