// What a scan says about the annotations of a stored Service.
#pragma once

#include <optional>
#include <vector>

#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::check {

[[nodiscard]] bool is_about_missing_annotation(const policy::Finding& finding);

// One finding for all of these that are about a missing annotation, because one command adds them
// all.
[[nodiscard]] std::optional<policy::Finding> missing_annotations(
    std::vector<policy::Finding> findings, const kube::AdmissionRequest& service,
    const ShellCommand& kubectl);

// scan/leftover-annotation. The Service must have its managedFields.
[[nodiscard]] std::optional<policy::Finding> check_leftovers(const policy::Policy& policy,
                                                             const policy::Question& service);

}  // namespace tempo_admission::check
