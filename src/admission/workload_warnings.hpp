// Some mistakes in Tempo's configuration are not fatal. For example, Tempo starts although no other
// pod can reach its receiver. The webhook warns of such mistakes when a workload mounts the files.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Adds a warning to `rollout` for each non-fatal mistake that the user has not seen reported yet.
// Adds nothing if the write of `workload` is refused.
//   - `rollout` is the admission review in progress, and collects the warnings.
//   - `files` reads and caches the mounted ConfigMaps. They are checked again to learn which
//     warnings the user already got when writing them.
//   - `old_verdict` and `new_verdict` list the workload's mistakes before and after the write.
void report_new_warnings(Rollout& rollout, MountedFiles& files, const Workload& workload,
                         const MountedVerdict& old_verdict, const MountedVerdict& new_verdict);

}  // namespace tempo_admission::admission
