// Refuses an update that would replace ready pods with pods whose probes ask a closed port.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// On proof, this moves the finding from `new_verdict` into the review, as an error. Otherwise the
// finding stays among the warnings.
void refuse_failing_probes(Rollout& rollout, MountedFiles& files, const MountedVerdict& old_verdict,
                           MountedVerdict& new_verdict);

}  // namespace tempo_admission::admission
