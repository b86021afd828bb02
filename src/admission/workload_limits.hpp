// Checks the policy's limits on Tempo's settings, as far as a workload decides whether they are
// met. A breach is a setting that breaks such a limit.
#pragma once

#include <set>

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Reports the new breaches that come from a changed flag, or from an image with a higher default.
// Returns the other new breaches, which come from the mounted files. `stored` is the result of
// checking the stored workload, and `verdict` is the result for the new one.
[[nodiscard]] std::set<MountedFinding> check_limited_flags(Rollout& rollout,
                                                           const MountedVerdict& stored,
                                                           const MountedVerdict& verdict);

}  // namespace tempo_admission::admission
