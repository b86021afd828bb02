// What follows the errors of a denial: how to confirm a loss, and what the refusal means for the
// rest of its release.
#pragma once

#include <optional>
#include <string>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Where owners may confirm, returns the command that confirms all refused losses, and takes the
// policy's entries out of those findings. Empty otherwise.
[[nodiscard]] std::string take_owners_command(const Policy& policy, const Question& question,
                                              Decision& decision);

// Further lines for the denial, each after a line break; empty if there is nothing to add.
[[nodiscard]] std::string refusal_note(const Policy& policy, const Question& question,
                                       const Decision& decision, const std::string& owners_command);

// For a confirmed write of tempo.yaml. Its refused attempt may have given the pods their checksum.
[[nodiscard]] std::optional<std::string> restart_advice(const Policy& policy,
                                                        const Question& question,
                                                        const Decision& decision);

}  // namespace tempo_admission::policy
