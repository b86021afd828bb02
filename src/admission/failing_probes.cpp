#include "admission/failing_probes.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <vector>

#include "admission/mounted_files.hpp"
#include "admission/pod_template.hpp"
#include "admission/rollout.hpp"
#include "admission/running_pods.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/workload_status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"

namespace tempo_admission::admission {
namespace {

bool is_failing_probe(const MountedFinding& finding) {
  return is_probe_that_must_fail(finding.detail);
}

// Returns whether the write replaces pods that are all ready. If a pod is already down, the update
// may be part of the repair.
bool replaces_healthy_pods(const kube::AdmissionRequest& request) {
  return starts_pods(request) && replicas_of(request.object) > 0 &&
         has_ready_pods(request.old_object) && !has_unavailable_pods(request.old_object);
}

}  // namespace

Diagnostic describe_failing_probe(const MountedFinding& finding) {
  Diagnostic problem =
      diagnostic(code::config_closed_port, Position(),
                 "with " + finding.format_location() + ", " + std::string(finding.description),
                 std::string(policy::advice_for(finding.detail)));
  problem.severity = Severity::error;
  return problem;
}

void refuse_failing_probes(Rollout& rollout, MountedFiles& files, const MountedVerdict& old_verdict,
                           MountedVerdict& new_verdict) {
  const auto finding = std::ranges::find_if(new_verdict.nonfatal_findings, is_failing_probe);
  if (finding == new_verdict.nonfatal_findings.end() || !new_verdict.fatal_findings.empty() ||
      !replaces_healthy_pods(rollout.request))
    return;
  // Allow the update if the current pods became ready with the same file and a probe that should
  // fail too. Something that the webhook cannot see must then be answering the probe.
  const bool breaks_stored_workload =
      std::ranges::any_of(old_verdict.nonfatal_findings, is_failing_probe);
  const auto config_map = files.read_config_map(finding->config_map);
  if (breaks_stored_workload && config_map &&
      config_map_predates_pods(*config_map, rollout.request.old_object))
    return;

  Diagnostic problem = describe_failing_probe(*finding);
  // A dry run only warns, and has stored nothing to roll back.
  if (!rollout.request.dry_run) {
    start_hint_with(problem, breaks_stored_workload
                                 ? "that file is already stored, and breaks the next restart of "
                                   "any pod, so roll back now"
                                 : "roll back, since Helm may have changed the Services already");
    problem.hint += ", and upgrade again";
    end_hint_with(problem, "a workload that was applied before its ConfigMap passes on a retry");
  }
  rollout.add(pod_template_field, std::move(problem), {policy::Evidence::workload});
  std::erase_if(new_verdict.nonfatal_findings, is_failing_probe);
}

}  // namespace tempo_admission::admission
