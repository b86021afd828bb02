// Judges a tempo.yaml that is in no ConfigMap. The policy chooses the version and weighs the
// findings, but the limits of its rules do not apply. Knows nothing of files.
#pragma once

#include <chrono>
#include <string>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// `lines` indexes `text`. The result has no file name yet.
[[nodiscard]] CheckResult check_config(CheckOptions options, const policy::Policy& policy,
                                       const std::string& text, const LineIndex& lines);

// The two halves of check_config(), for a caller that selects among the findings in between.
[[nodiscard]] CheckResult config_findings(const CheckOptions& options,
                                          const policy::ChosenVersion& chosen,
                                          const std::string& text, const LineIndex& lines);
void weigh_findings(const policy::Policy& policy, std::chrono::sys_seconds now,
                    CheckResult& result);

}  // namespace tempo_admission::check
