// The traces that a workload loses by its flags, variables, volumes or mounted files.
#pragma once

#include <vector>
#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::admission {

// What is known of each Tempo in the pod without reading a ConfigMap.
[[nodiscard]] std::vector<policy::Setup> setups_without_files(const Rollout& rollout,
                                                              const Workload& workload);

// Compares each new setup with the old one in its place. If the workload is refused, it also warns
// of a loss that the stored one faces at its next restart.
void check_losses(Rollout& rollout, const MountedVerdict& stored, const MountedVerdict& verdict,
                  const Workload& workload, policy::SharedWork work);

}  // namespace tempo_admission::admission
