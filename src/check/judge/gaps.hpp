// Downgrades or drops findings that may be wrong because part of the installation is unknown, such
// as a values file that is not in the repository. Each unknown part is a `Gap`.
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

// Drops the findings about values that are not really known: a value that contains an unresolved
// variable, or one that an unknown Helm parameter sets. If only the value has such a variable and
// the finding is about its key, the finding is downgraded to a warning instead.
void drop_findings_on_unknown_values(InputResult& input_result, Gaps gaps);

// Downgrades to warnings the findings that the unknown input in `gaps` could invalidate. Whether
// Tempo runs then becomes unknown, unless an error that stops Tempo remains.
void downgrade_uncertain_findings(CheckResult& result, Gaps gaps);

}  // namespace tempo_admission::check
