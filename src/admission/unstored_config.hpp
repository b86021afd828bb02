// Catches a workload that restarts its pods for a new tempo.yaml that was never stored.
//
// Helm writes a new tempo.yaml to its ConfigMap, and then puts the file's checksum on the pods to
// restart them. If the ConfigMap is refused, the pods would restart on the old file. A second
// attempt would not restart them again, because they already carry the new checksum.
#pragma once

#include "admission/rollout.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// In both functions, `config_map` is the currently stored ConfigMap that holds tempo.yaml.

// Reports the update of a workload if it is certain that its new tempo.yaml was not stored. The
// policy decides whether that finding refuses the update or only warns.
void report_if_checksum_is_for_unstored_config(Rollout& rollout, const kube::Object& config_map);

// Points the user to the likely cause if a new workload is refused: its tempo.yaml was not stored.
// If the checksum on the pods does not match `config_map`, the hint of the first error says so.
void hint_at_unstored_config_if_creation_refused(Rollout& rollout, const kube::Object& config_map);

}  // namespace tempo_admission::admission
