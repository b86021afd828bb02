// What a scan says about the annotations of a stored Service.
#pragma once

#include <optional>
#include <vector>

#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

[[nodiscard]] bool is_about_missing_annotation(const policy::Finding& finding);

// One finding for all of these that are about a missing annotation, because one command adds them
// all.
[[nodiscard]] std::optional<policy::Finding> merge_missing_annotation_findings(
    std::vector<policy::Finding> findings, const kube::AdmissionRequest& service,
    const ShellCommand& kubectl);

// Only managedFields show that a different value is the webhook's own, and the check of a namespace
// does not have them. So a finding gets the hint of the one that was made with them.
[[nodiscard]] std::vector<policy::Finding> filter_different_value_findings(
    const std::vector<policy::Finding>& findings);
void copy_different_value_hints(const std::vector<policy::Finding>& different_values,
                                CheckResult& result);

// scan/leftover-annotation. The Service must have its managedFields.
[[nodiscard]] std::optional<policy::Finding> check_leftover_annotations(
    const policy::Policy& policy, const policy::Question& service);

}  // namespace tempo_admission::check
