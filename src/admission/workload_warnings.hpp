// Warns of the findings in a workload's files that leave Tempo running, if this write causes them.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// `stored` is the verdict on the stored workload, and `verdict` that on `workload`.
void add_new_warnings(Rollout& rollout, MountedFiles& files, const Workload& workload,
                      const MountedVerdict& stored, const MountedVerdict& verdict);

}  // namespace tempo_admission::admission
