// Checks the policy's limits on Tempo's settings, as far as a workload decides whether they are
// met. A breach is a setting that breaks such a limit.
#pragma once

#include <set>

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Adds a finding to `rollout` for each limit that the workload itself newly breaks, by a changed
// flag or by an image with a higher default. New breaches in the mounted files are not the
// workload's fault, so they are only returned, for the caller to warn of.
// `stored` is the result of checking the stored workload, and `verdict` is the result for the new
// workload.
[[nodiscard]] std::set<MountedFinding> check_workload_limits(Rollout& rollout,
                                                             const MountedVerdict& stored,
                                                             const MountedVerdict& verdict);

}  // namespace tempo_admission::admission
