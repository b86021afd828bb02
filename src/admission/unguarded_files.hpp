// A workload can bypass the policy by mounting an "unguarded" file, which no rule selects.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Reports a workload that switches from a file that a rule of the policy selects to a file that no
// rule selects. Also reports each mounted Secret that no rule checks. The messages quote only the
// workload and the policy, never the files.
void report_mounted_files_outside_policy(Rollout& rollout, MountedFiles& files,
                                         const MountedVerdict& old_verdict,
                                         const MountedVerdict& new_verdict);

}  // namespace tempo_admission::admission
