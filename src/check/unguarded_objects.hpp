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

// Returns the scan/unguarded finding for one file of a ConfigMap. Its hint suggests a label or a
// rule to add.
[[nodiscard]] policy::Finding unguarded_file_finding(const policy::Policy& policy,
                                                     const kube::AdmissionRequest& config_map,
                                                     const policy::NotJudged& not_judged,
                                                     const CheckResult& result,
                                                     const ShellCommand& kubectl);

// Returns scan/unguarded if the policy would guard the workload but for the missing Tempo label.
[[nodiscard]] std::optional<Diagnostic> check_unguarded_workload(const policy::Policy& policy,
                                                                 const policy::Question& workload);

// Returns advice to add Tempo's label to the Service. Returns nullopt unless the label would make a
// rule annotate the Service, or would lead to a hint on how to achieve that. `json` is the
// Service's manifest.
[[nodiscard]] std::optional<UnselectedService> check_unlabelled_service(
    const policy::Policy& policy, const policy::Question& service, std::string_view json);

}  // namespace tempo_admission::check
