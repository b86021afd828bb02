// Helm writes a new tempo.yaml to its ConfigMap, and then puts the file's checksum on the
// workload's pods to restart them. If the ConfigMap is refused, the new file stays "unstored", and
// the pods would restart on the old file. A second attempt would not restart them again, because
// they already carry the new checksum. These functions catch such a workload.
#pragma once

#include "admission/rollout.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// In both functions, `config_map` is the currently stored ConfigMap that holds tempo.yaml.

// Reports the update of a workload if it is certain that its new tempo.yaml was not stored. The
// policy decides whether that finding refuses the update or only warns.
void check_update_for_unstored_config(Rollout& rollout, const kube::Object& config_map);

// If other checks have refused the creation of a workload, the real cause may be that its
// tempo.yaml was not stored. If the pods' checksum does not match `config_map`, this function
// mentions that cause in the hint of the first error.
void hint_at_unstored_config_if_creation_refused(Rollout& rollout, const kube::Object& config_map);

}  // namespace tempo_admission::admission
