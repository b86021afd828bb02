// kubectl and Helm print the webhook's warnings to the user who writes an object. That user should
// not get the same warnings on every write, so only some findings become warnings. Reports, the log
// and the metrics still have every finding.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Returns the strings for the field `warnings` of the admission response. `question` holds the
// request, and `decision` holds its findings.
//
// A write may be refused because it would delete stored traces. If the namespace's owners intend
// the deletion, they can permit it with a kubectl command. Pass that command as `owners_command`,
// so that a warning can show it. Pass "" if there is no such command.
[[nodiscard]] std::vector<std::string> warnings_for_writer(const Policy& policy,
                                                           const Question& question,
                                                           const Decision& decision,
                                                           const std::string& owners_command);

}  // namespace tempo_admission::policy
