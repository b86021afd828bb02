// Catches a workload that arrives without its new tempo.yaml, for example because the ConfigMap was
// refused. Its pods would restart on the old file. Storing the new file later would not restart
// them again, because they already carry its checksum.
#pragma once

#include "admission/rollout.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// In both functions, `rollout` is the review of the workload, and `config_map` has the tempo.yaml
// that the new pods read.

// Refuses an update, or warns of it, if it is proven that its ConfigMap was not written.
void check_for_outdated_config(Rollout& rollout, const kube::Object& config_map);

// If a new workload is refused and its checksum does not fit the stored file, its ConfigMap may
// have been refused too. This puts that hint into the first error. It also removes the offer to
// confirm the change, since confirming would start the pods on the wrong file.
void hint_at_outdated_config(Rollout& rollout, const kube::Object& config_map);

}  // namespace tempo_admission::admission
