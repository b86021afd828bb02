// This header chooses what the writer of an object is warned of: what this write causes. Reports,
// the log and the metrics keep every finding.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// `owners_command` is the command that confirms the refused losses of traces. It may be empty.
[[nodiscard]] std::vector<std::string> warnings_for_writer(const Policy& policy,
                                                           const Question& question,
                                                           const Decision& decision,
                                                           const std::string& owners_command);

}  // namespace tempo_admission::policy
