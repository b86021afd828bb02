// Keeps the limits of a rule in force across the versions of Tempo.
#pragma once

#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Repeats each limit at the paths to which later versions have moved its setting, and warns of the
// versions in which a limit does not apply. The rule at `location` must have been read without
// error.
void follow_moved_fields(const TempoSettings& settings, const Location& location, TextRule& rule);

}  // namespace tempo_admission::policy
