// These functions advise a user how to proceed after the webhook has refused a write.
//
// A write that loses stored traces, for example by shortening a retention, passes once the user
// confirms the loss as intended. There are two ways to confirm:
//   - The administrator adds a suppression to the policy. The finding suggests its text.
//   - If the policy allows it, the owners of the namespace run a kubectl command, which records the
//     confirmation in a ConfigMap there.
//
// Below, `question` holds the admission request, and `decision` holds its findings.
#pragma once

#include <optional>
#include <string>

#include "policy/model/model.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Returns whether the write changes the tempo.yaml that Tempo will read at its next start.
[[nodiscard]] bool changes_tempo_yaml(const Model& model, const Question& question,
                                      const Decision& decision);

// Returns the kubectl command with which the namespace's owners confirm all refused losses of
// traces, or "" if they cannot confirm any. Also erases the suggested policy entry from each
// finding that the command covers, so that the denial shows only one way to confirm.
[[nodiscard]] std::string take_owners_command(const Policy& policy, const Question& question,
                                              Decision& decision);

// Returns the lines of advice that follow the errors of a denial, each after a line break, or "" if
// there is no advice. `owners_command` is the result of take_owners_command().
[[nodiscard]] std::string refusal_note(const Policy& policy, const Question& question,
                                       const Decision& decision, const std::string& owners_command);

// Returns the advice to roll back, or nullopt unless the refused request moves a Secret to another
// version of Tempo. The webhook never reads a Secret, so the workloads that mount it do not wait
// for it, and their new image may not start with the stored file.
[[nodiscard]] std::optional<std::string> rollback_advice(const kube::AdmissionRequest& request);

// Returns the advice to restart Tempo's pods, or nullopt if the write does not change tempo.yaml.
//
// The advice is needed when the user repeats a refused write after confirming it. In the first
// attempt, Helm may have put the new file's checksum on the pods although the ConfigMap was
// refused. The second attempt leaves the checksum unchanged, and so restarts no pod.
[[nodiscard]] std::optional<std::string> restart_advice(const Policy& policy,
                                                        const Question& question,
                                                        const Decision& decision);

}  // namespace tempo_admission::policy
