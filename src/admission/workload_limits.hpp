// Checks the policy's limits on Tempo's settings, as far as a workload decides whether they are
// met. A breach is a setting that breaks such a limit.
#pragma once

#include <set>

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Reports the breaches that this write causes by setting, changing or removing a flag, and the
// refusal of an image with a higher default. `stored` is the verdict on the stored workload.
// Returns the other new breaches, which are the files' own.
[[nodiscard]] std::set<MountedFinding> check_limited_flags(Rollout& rollout,
                                                           const MountedVerdict& stored,
                                                           const MountedVerdict& verdict);

}  // namespace tempo_admission::admission
