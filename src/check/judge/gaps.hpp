// What holds of a result when its installation is partial.
#pragma once

#include <span>
#include "check/judge/judged.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

using Gaps = std::span<const Gap>;

// Whether more values could remove the finding, although all that is written stays.
[[nodiscard]] bool is_about_absence(const Diagnostic& what);

// Makes a warning without edits of it.
void demote(ReportedFinding& found);

// Removes the findings about values that hold a variable of a gap. One about the key of such a
// value is demoted. Also removes those about a field that a parameter of unknown value sets.
void forget_variables(Answer& answer, Gaps gaps);

// Demotes the findings that the missing part may remove, and takes back Tempo's verdict unless an
// error is left that says it.
void soften(CheckResult& result, Gaps gaps);

}  // namespace tempo_admission::check
