// Applies the policy's limits on retention to the files of one ConfigMap.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Adds to the rule's part of the decision, after the rule has run. Tempo's other file comes from
// the same object, or else from the files that the caller has supplied, and never from a fetched
// ConfigMap.
void note_retention(ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
