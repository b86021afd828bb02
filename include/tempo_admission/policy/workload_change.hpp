// Creating or updating one of Tempo's workloads, such as a StatefulSet, can lose traces although no
// ConfigMap is edited: a new flag may shorten the retention, or the pods may mount a tempo.yaml
// with another bucket. These functions find such losses.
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

// A Setup describes what a Tempo runs with: its version, flags, volumes and mounted files. A
// WorkloadChange borrows the old and the new setup. The `version` of each must be set.
struct WorkloadChange {
  const Setup* before = nullptr;  // This is null for a new workload.
  const Setup& after;
  // This text lists the ConfigMaps, flags and variables of the new pod. Its digest identifies the
  // change, so that a user can confirm in the policy that this very change is intended.
  std::string pod = {};
};

// Returns a finding for each loss. `question` has the admission request. The findings quote no
// mounted file, because the requesting user may have no right to read it. `work` has the request's
// budget of work; if the budget does not suffice, a single finding says that the files are too
// large.
[[nodiscard]] std::vector<Loss> find_workload_losses(const Policy& policy, const Question& question,
                                                     const WorkloadChange& change, SharedWork work);

// Returns only the finding that the files are too large to compare. This is for a caller that
// already knows so.
[[nodiscard]] std::vector<Loss> make_too_large_losses(const Policy& policy,
                                                      const Question& question);

// Old traces are deleted by one of two modules of Tempo: the compactor or the backend worker. Each
// module reads its own retention from tempo.yaml. If the file sets only the retention of the module
// that does not run, Tempo's default applies instead. Returns a finding if that default is shorter.
// `info` gives the finding its code.
[[nodiscard]] std::optional<Diagnostic> check_unread_retention(const Policy& policy,
                                                               const Setup& setup,
                                                               const FindingInfo& info,
                                                               SharedWork work = {});

}  // namespace tempo_admission::policy
