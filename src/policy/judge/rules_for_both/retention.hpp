// The policy's limits on the retention, for the files of one ConfigMap.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Adds to the rule's part of the decision, after the rule has been judged. Tempo's other file is
// taken from the same object, or else from the setup; never from a fetched ConfigMap.
void note_retention(ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
