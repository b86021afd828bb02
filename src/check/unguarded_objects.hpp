// Builds a scan's advice for Tempo objects that no rule selects. The suggested commands only add a
// label to the object's own metadata, so they do not overwrite anything, change a selector or
// restart a pod.
#pragma once

#include <optional>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

// Returns the scan/unguarded finding for a ConfigMap key that no rule selects. Its hint suggests a
// label or a rule to add.
[[nodiscard]] policy::Finding make_finding_for_file_without_rule(
    const policy::Policy& policy, const kube::AdmissionRequest& config_map,
    const policy::NotJudged& not_judged, const CheckResult& result, const ShellCommand& kubectl);

// Returns a scan/unguarded diagnostic if the webhook skips the workload only because it lacks
// Tempo's label.
[[nodiscard]] std::optional<Diagnostic> check_workload_skipped_for_missing_label(
    const policy::Policy& policy, const policy::Question& workload);

// Returns advice to add Tempo's label to the Service, if that would help. It helps if a rule would
// then annotate the Service, or if there would be a hint on how to make a rule do so. `json` is the
// Service's manifest.
[[nodiscard]] std::optional<UnselectedService> check_unlabelled_service(
    const policy::Policy& policy, const policy::Question& service, std::string_view json);

}  // namespace tempo_admission::check
