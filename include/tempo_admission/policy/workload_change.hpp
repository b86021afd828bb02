// These functions find the traces that the write of one workload loses, given the stored files.
#pragma once

#include <optional>
#include <string>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::policy {

// A WorkloadChange borrows two setups, which describe the files and flags that Tempo runs with. The
// `version` of each must be set.
struct WorkloadChange {
  const Setup* before = nullptr;  // This is null for a new workload.
  const Setup& after;
  std::string pod = {};  // This text differs if the new pod's settings do.
};

// Returns the losses, which quote no file because the writer may have no right to read it. If the
// budget in `work` does not suffice, a single finding says that the files are too large.
[[nodiscard]] std::vector<Loss> losses_of_workload(const Policy& policy, const Question& question,
                                                   const WorkloadChange& change, SharedWork work);

// Returns one finding, which says that the workload's files are too large to compare.
[[nodiscard]] std::vector<Loss> losses_if_too_large(const Policy& policy, const Question& question);

// The compactor and the backend worker each have a retention in tempo.yaml. Returns a finding with
// the code of `info` if a longer retention is set only for the module that does not run, so that
// Tempo's default applies. The finding quotes nothing of the files.
[[nodiscard]] std::optional<Diagnostic> check_unread_retention(const Policy& policy,
                                                               const Setup& setup,
                                                               const FindingInfo& info,
                                                               SharedWork work = {});

}  // namespace tempo_admission::policy
