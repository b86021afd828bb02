// These functions tell a user how to go on after the webhook has refused a write.
//
// A write that loses stored traces, as by a shorter retention, passes once the user confirms the
// loss. A confirmation is an entry in the policy's suppressions. If the policy allows it, the
// owners of a namespace can instead put the entry into a ConfigMap there.
#pragma once

#include <optional>
#include <string>

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Returns the kubectl command with which the namespace's owners confirm all refused losses, or ""
// if there is nothing that they may confirm. The command replaces the entries for the policy that
// the findings offer, so those entries are removed from `decision`.
[[nodiscard]] std::string take_owners_command(const Policy& policy, const Question& question,
                                              Decision& decision);

// Returns the lines of advice that follow the errors of a denial, each after a line break, or "" if
// there is no advice. `owners_command` is the result of take_owners_command().
[[nodiscard]] std::string refusal_note(const Policy& policy, const Question& question,
                                       const Decision& decision, const std::string& owners_command);

// Returns the advice to restart Tempo's pods, or nullopt if the write leaves tempo.yaml alone. It
// is meant for a write that was refused, confirmed and repeated. In the first attempt, Helm may
// have updated the workloads although their ConfigMap was refused. The pods then have the checksum
// of the new file already, so the second attempt does not restart them.
[[nodiscard]] std::optional<std::string> restart_advice(const Policy& policy,
                                                        const Question& question,
                                                        const Decision& decision);

}  // namespace tempo_admission::policy
