// Builds the findings of a scan about the annotations of a stored Service.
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

// Merges all findings about missing annotations into one, because a single command adds them all.
// Returns nullopt if there are none.
[[nodiscard]] std::optional<policy::Finding> merge_missing_annotation_findings(
    std::vector<policy::Finding> findings, const kube::AdmissionRequest& service,
    const ShellCommand& kubectl);

// Returns the service/different-value findings among `findings`.
[[nodiscard]] std::vector<policy::Finding> select_annotation_mismatch_findings(
    const std::vector<policy::Finding>& findings);
// Copies the messages and hints of `different_values` to the matching findings in `result`. They
// are more precise, because they were computed with the Service's managedFields, which show whether
// the webhook itself wrote a value.
void copy_annotation_mismatch_hints(const std::vector<policy::Finding>& different_values,
                                    CheckResult& result);

// Returns scan/leftover-annotation if the Service has annotations that the webhook added and that
// no rule sets any more. The Service must include its managedFields.
[[nodiscard]] std::optional<policy::Finding> check_leftover_annotations(
    const policy::Policy& policy, const policy::Question& service);

}  // namespace tempo_admission::check
