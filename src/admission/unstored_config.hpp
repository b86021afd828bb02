// Helm writes a new tempo.yaml to its ConfigMap, and then puts the file's checksum on the
// workload's pods to restart them. If the ConfigMap is refused, the new file stays "unstored", and
// the pods would restart on the old file. A second attempt would not restart them again, because
// they already carry the new checksum. These functions catch such a workload.
#pragma once

#include "admission/rollout.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// `config_map` is the ConfigMap with tempo.yaml, as the cluster has it now.

// Reports the update of a workload if its new tempo.yaml is provably unstored. The policy decides
// whether that finding refuses the update or only warns.
void check_update_for_unstored_config(Rollout& rollout, const kube::Object& config_map);

// If other checks have refused the creation of a workload, an unstored tempo.yaml may be the real
// cause. This says so in the hint of the first error, if the pods' checksum does not fit
// `config_map`.
void hint_at_unstored_config_if_creation_refused(Rollout& rollout, const kube::Object& config_map);

}  // namespace tempo_admission::admission
