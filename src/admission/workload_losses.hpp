// An edit of Tempo's Deployment or StatefulSet can lose stored traces, even if no ConfigMap
// changes. For example, a new flag may shorten the retention, or the volume with the traces may be
// dropped.
#pragma once

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::admission {

// Adds a finding to `rollout` for each loss of traces that writing `workload` may cause.
//   - `rollout` is the admission review in progress, and collects the findings.
//   - `old_verdict` and `new_verdict` are the results of checking the workload before and after the
//     write. They hold what is compared: Tempo's version, flags, volumes and mounted files.
//   - `work` has the CPU budget for the comparison, and a cache of parsed files.
//
// If the write is refused, this also warns when the old version of Tempo would ignore the retention
// in the stored tempo.yaml. Helm may already have stored the file for the new version, and the
// refusal leaves the old version running with it.
void report_workload_trace_losses(Rollout& rollout, const MountedVerdict& old_verdict,
                                  const MountedVerdict& new_verdict, const Workload& workload,
                                  policy::SharedWork work);

}  // namespace tempo_admission::admission
