// A policy can limit Tempo's settings, such as the retention. A workload can break such a limit
// although no file changes: a flag overrides tempo.yaml, and a new image may have a higher default.
#pragma once

#include <set>

#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"

namespace tempo_admission::admission {

// Finds the policy's limits that the write newly violates. The two verdicts are the results of
// checking the old and the new workload with their mounted files.
//
// A violation that the workload's flags or image cause is added to `rollout`. A violation that a
// mounted file causes is only returned, so that the caller can report it as a warning.
[[nodiscard]] std::set<MountedFinding> check_workload_against_policy_limits(
    Rollout& rollout, const MountedVerdict& old_verdict, const MountedVerdict& new_verdict);

}  // namespace tempo_admission::admission
