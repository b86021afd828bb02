// Lowers the errors that unread values could remove.
#pragma once

#include <span>
#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

using Gaps = std::span<const Gap>;

// Whether more values could remove the finding, although all that is written stays.
[[nodiscard]] bool is_about_absence(const Diagnostic& what);

// Turns the finding into a warning without edits.
void downgrade_to_warning(ReportedFinding& found);

// Removes the findings about values that hold a variable of a gap. One about the key of such a
// value is downgraded. Also removes those about a field that a parameter of unknown value sets.
void drop_findings_on_unknown_values(InputResult& checked, Gaps gaps);

// Downgrades the findings that the missing part may remove, and takes back Tempo's verdict unless
// an error is left that says it.
void downgrade_uncertain(CheckResult& result, Gaps gaps);

}  // namespace tempo_admission::check
