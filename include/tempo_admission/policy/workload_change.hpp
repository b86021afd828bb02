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

// Returns that single finding, for an update of which something is too large to be read at all.
[[nodiscard]] std::vector<Loss> losses_if_too_large(const Policy& policy, const Question& question);

// Returns a finding with this code if the process that deletes traces keeps Tempo's default,
// because its tempo.yaml has the longer retention only for another module. It quotes nothing of the
// files.
[[nodiscard]] std::optional<Diagnostic> check_unread_retention(const Policy& policy,
                                                               const Setup& setup,
                                                               const FindingInfo& info,
                                                               SharedWork work = {});

}  // namespace tempo_admission::policy
