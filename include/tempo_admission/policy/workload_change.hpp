// The rule about lost traces for one workload, beside the files that are stored now.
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

// Borrows both setups, whose versions must be chosen.
struct WorkloadChange {
  const Setup* before = nullptr;  // null for a new workload
  const Setup& after;
  std::string pod = {};  // a text that differs if the new pod's settings do
};

// The texts count as fetched, so no finding quotes them. If the effort does not suffice, the one
// finding says so.
[[nodiscard]] std::vector<Loss> losses_of_workload(const Policy& policy, const Question& question,
                                                   const WorkloadChange& change, SharedWork work);

// That one finding, for an update of which something is too large to be read at all.
[[nodiscard]] std::vector<Loss> losses_if_too_large(const Policy& policy, const Question& question);

// A finding with this code if the process that deletes traces keeps Tempo's default, because its
// tempo.yaml has the longer retention only for another module. It quotes nothing of the files.
[[nodiscard]] std::optional<Diagnostic> check_unread_retention(const Policy& policy,
                                                               const Setup& setup,
                                                               const FindingInfo& info,
                                                               SharedWork work = {});

}  // namespace tempo_admission::policy
