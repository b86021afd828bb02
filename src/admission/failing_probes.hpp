// Refuses an update that would replace ready pods with pods whose probes target a closed port.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Looks for a failing probe among the warnings in `new_verdict`. If the update would replace
// healthy pods with pods that are certain to fail that probe, moves the finding into `rollout` as
// an error. Otherwise the finding remains a warning.
void refuse_failing_probes(Rollout& rollout, MountedFiles& files, const MountedVerdict& old_verdict,
                           MountedVerdict& new_verdict);

}  // namespace tempo_admission::admission
