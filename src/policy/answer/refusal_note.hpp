// These functions word what follows the errors of a denial: how to confirm a loss, and what the
// refusal means for the rest of its release.
#pragma once

#include <optional>
#include <string>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Returns the command with which the namespace's owners confirm all refused losses of traces, and
// clears the `confirmation` of those findings. Returns "" if owners may not confirm.
[[nodiscard]] std::string take_owners_command(const Policy& policy, const Question& question,
                                              Decision& decision);

// Returns further lines for the denial, each after a line break, or "" if there is nothing to add.
[[nodiscard]] std::string refusal_note(const Policy& policy, const Question& question,
                                       const Decision& decision, const std::string& owners_command);

// Returns the advice to restart the pods after a confirmed write of tempo.yaml. They may not roll,
// because the refused attempt may have given them the new checksum already.
[[nodiscard]] std::optional<std::string> restart_advice(const Policy& policy,
                                                        const Question& question,
                                                        const Decision& decision);

}  // namespace tempo_admission::policy
