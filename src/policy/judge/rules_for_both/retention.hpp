// Checks a ConfigMap against the policy's limits on retention, such as "at most 30 days".
#pragma once

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Adds a finding to `config_map.decision` for each retention that breaks a limit. Call this after
// the other checks of the rule that selects the ConfigMap.
//
// A retention depends on two files, tempo.yaml and the overrides file, and a rule checks one of
// them. The second file is used if it is in the same ConfigMap, or if the review was started with
// it, as by the command `check`. No other ConfigMap is read from the cluster.
void note_retention(ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
