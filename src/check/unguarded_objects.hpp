// What a scan advises for an object of Tempo that no rule selects. Its commands only add a label to
// the object's own metadata, so they overwrite nothing, change no selector and restart no pod.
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

// Returns scan/unguarded for a file of the result's ConfigMap, with a label or a rule to add.
[[nodiscard]] policy::Finding unguarded_file_finding(const policy::Policy& policy,
                                                     const kube::AdmissionRequest& config_map,
                                                     const policy::NotJudged& why,
                                                     const CheckResult& result,
                                                     const ShellCommand& kubectl);

// Returns scan/unguarded if only Tempo's label keeps the policy from guarding the workload.
[[nodiscard]] std::optional<Diagnostic> check_unguarded_workload(const policy::Policy& policy,
                                                                 const policy::Question& workload);

// Returns nullopt unless Tempo's label would bring the Service annotations, or the way to them.
// `json` is the text of the Service.
[[nodiscard]] std::optional<UnselectedService> check_unlabelled_service(
    const policy::Policy& policy, const policy::Question& service, std::string_view json);

}  // namespace tempo_admission::check
