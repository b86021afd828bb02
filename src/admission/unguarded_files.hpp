// A workload can take a release out of the policy, by mounting a file that no rule selects.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Reports each such file that replaces a selected one, and the Secrets that no rule checks. The
// messages quote only the workload and the policy.
void check_unguarded_files(Rollout& rollout, MountedFiles& files, const MountedVerdict& old_verdict,
                           const MountedVerdict& new_verdict);

}  // namespace tempo_admission::admission
