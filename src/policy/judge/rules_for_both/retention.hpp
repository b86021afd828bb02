// Checks a ConfigMap against the policy's limits on retention, such as "at most 30 days".
#pragma once

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/evidence.hpp"

namespace tempo_admission::policy {

// Adds a finding to `config_map.findings` for each retention that breaks a limit. `config_map` is
// the ConfigMap together with one rule of the policy. Call this after that rule's other checks.
//
// A retention depends on two files, tempo.yaml and the overrides file. The rule checks one file.
// The other file is used if it is in the same ConfigMap, or is already known, as in an offline
// check of a repository. This function fetches nothing from the cluster.
void note_retention(ConfigMapUnderRule& config_map);

enum class RetentionSource : bool { written_file, both_files };

// Returns `Evidence::undo`, which lets the write pass, if a violation comes back only because the
// write reverts the last change. That flag is withheld if the retention depends on both files and
// Tempo's other ConfigMap may have shortened a retention since. A tenant may then rely on the
// change that is being reverted.
[[nodiscard]] EvidenceSet evidence_of_undo(const ConfigMapUnderRule& config_map,
                                           const Diagnostic& violation, RetentionSource source);

}  // namespace tempo_admission::policy
