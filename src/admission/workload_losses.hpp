// Reports the traces that a workload would lose by its flags, variables, volumes or mounted files.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// Compares the version, flags and files of each Tempo in the new pod (`verdict`) with those of the
// one in its place in the stored pod (`stored`). If the workload is refused, it also warns of a
// loss that the stored one faces at its next restart.
void check_losses(Rollout& rollout, const MountedVerdict& stored, const MountedVerdict& verdict,
                  const Workload& workload, policy::SharedWork work);

}  // namespace tempo_admission::admission
