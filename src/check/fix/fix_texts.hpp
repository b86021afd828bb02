// Fixes the texts of one check, and says what was fixed and what was not.
#pragma once

#include <vector>

#include "check/run/text_check.hpp"
#include "tempo_admission/check/options.hpp"

namespace tempo_admission::check {

// Hands each text to `target`, and adds what is left to `judged`.
void fix_texts(const CheckOptions& options, std::vector<NamedText> texts, Checker& checker,
               const FixTarget& target, Judged& judged);

// What fix_texts() would leave to report.
[[nodiscard]] CheckReport report_after_fix(const CheckOptions& options,
                                           std::vector<NamedText> texts, Checker& checker);

}  // namespace tempo_admission::check
