// Judges a tempo.yaml that a chart or tempo-operator makes, and keeps the findings that hold
// whichever release of the chart it is, and whatever the values that are not known.
#pragma once

#include "check/judge/object_evaluator.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// False if the finding is about a field that the chart writes by itself.
[[nodiscard]] bool is_in_user_written_text(const Diagnostic& what, const helm::TenantFile& file);

[[nodiscard]] Result<InputResult> judge_chart_config(const policy::Policy& policy,
                                                     const CheckOptions& options,
                                                     const CheckInput& input,
                                                     ObjectEvaluator& evaluator);

// What is wrong with the image that the values choose. `result` is that of their tempo.yaml.
[[nodiscard]] Diagnostics check_image(const helm::TenantFile& file, const CheckResult& result);

}  // namespace tempo_admission::check
