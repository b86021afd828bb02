// Downgrades or drops the findings that the unknown parts of an installation could invalidate.
#pragma once

#include <span>
#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

using Gaps = std::span<const Gap>;

// Returns true if the finding is about something that is missing, so that additional values could
// resolve it without changing the existing ones.
[[nodiscard]] bool is_about_absence(const Diagnostic& diagnostic);

// Turns the finding into a warning without edits.
void downgrade_to_warning(ReportedFinding& reported);

// Drops the findings about a value that contains an unresolved variable, or about a field that a
// parameter with an unknown value sets. A finding about the key of a value with such a variable is
// only downgraded.
void drop_findings_on_unknown_values(InputResult& input_result, Gaps gaps);

// Downgrades the findings that the gaps could invalidate. The verdict on whether Tempo runs becomes
// unknown, unless an error that stops Tempo remains.
void downgrade_uncertain(CheckResult& result, Gaps gaps);

}  // namespace tempo_admission::check
