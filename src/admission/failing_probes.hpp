// Refuses an update that would replace ready pods with pods whose probes target a closed port.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::admission {

// Returns the error for a finding about a probe that must fail.
[[nodiscard]] Diagnostic describe_failing_probe(const MountedFinding& finding);

// Refuses an update that would replace healthy pods with pods that are certain to fail a probe.
// `new_verdict`, the result of checking the new workload, has the failing probe as a warning. This
// function removes that warning, and adds an error to `rollout` instead. For any other update, the
// warning stays.
void refuse_failing_probes(Rollout& rollout, MountedFiles& files, const MountedVerdict& old_verdict,
                           MountedVerdict& new_verdict);

}  // namespace tempo_admission::admission
