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

// Borrows a workload's old and new `Setup`, which hold Tempo's version, flags, volumes and mounted
// files. The `version` of each must be set.
struct WorkloadChange {
  const Setup* before = nullptr;  // This is null for a new workload.
  const Setup& after;
  // The ConfigMaps, flags and variables of the new pod, serialized. A digest of this string
  // identifies the change, so that a user can confirm exactly this change in the policy.
  std::string pod_settings = {};
  UnreadFile old_config = UnreadFile::none;  // Says why `before` lacks its tempo.yaml.
  UnreadFile new_config = UnreadFile::none;  // Says the same of `after`.
};

// Returns a finding for each loss that the change may cause. The findings never quote a mounted
// file, because the requesting user may have no right to read it. If the budget in `work` runs out,
// a single finding reports that the files are too large.
[[nodiscard]] std::vector<Loss> find_workload_losses(const Policy& policy, const Question& question,
                                                     const WorkloadChange& change, SharedWork work);

// Returns the finding that an update may lose traces, because its files are too large to compare.
// Returns nothing if the policy has turned off the check for losses.
[[nodiscard]] std::vector<Loss> make_too_large_to_compare_findings(const Policy& policy,
                                                                   const Question& question);

// Returns a finding with the code in `info` if Tempo ignores the retention in tempo.yaml, and uses
// a shorter default. Either the compactor or the backend worker deletes old traces, and each reads
// a different retention field. The default applies if the file sets only the field of the module
// that does not run.
[[nodiscard]] std::optional<Diagnostic> check_for_ignored_retention_setting(const Policy& policy,
                                                                            const Setup& setup,
                                                                            const FindingInfo& info,
                                                                            SharedWork work = {});

}  // namespace tempo_admission::policy
