// A limit in a policy restricts one of Tempo's settings, which it identifies by its path. Tempo
// sometimes moves a setting: version 3.0 replaced compactor.compaction by
// backend_worker.compaction, for example. This header keeps such a limit in force after an upgrade.
#pragma once

#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Keeps the rule's limits working when a later version of Tempo moves a setting, by adding a copy
// of the limit for each new path. Warns if a limit still does not apply to some version of Tempo.
//
// `settings` has the versions that the user runs. `location` is the rule's node in the policy file,
// where the warnings are reported. The rule must have been read without error.
void follow_moved_fields(const TempoSettings& settings, const Location& location, TextRule& rule);

}  // namespace tempo_admission::policy
