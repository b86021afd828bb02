// Checks a tempo.yaml that a chart or tempo-operator generates. It keeps only the findings that
// hold for every possible chart version, regardless of any unknown values.
#pragma once

#include "check/judge/object_evaluator.hpp"
#include "check/judge/unplaced_results.hpp"
#include "check/resolve/resolved.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/helm/tenant_file.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Returns false if the finding is about a field that comes from the chart's own templates.
[[nodiscard]] bool is_in_user_written_text(const Diagnostic& diagnostic,
                                           const helm::TenantFile& file);

// Returns true if the finding is on a line of the generated `text` that Helm or tempo-operator has
// yet to fill in.
[[nodiscard]] bool is_on_unexpanded_line(const Diagnostic& diagnostic, const LineIndex& text);

[[nodiscard]] Result<InputResult> check_generated_tempo_config(const policy::Policy& policy,
                                                               const CheckOptions& options,
                                                               const CheckInput& input,
                                                               ObjectEvaluator& evaluator);

// Checks the image that the Helm values select. `result` is the result for their tempo.yaml.
[[nodiscard]] Diagnostics check_image(const helm::TenantFile& file, const CheckResult& result);

}  // namespace tempo_admission::check
