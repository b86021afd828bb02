// Compares a report with other reports about the same files, so that nothing about an upgrade or a
// fix is guessed. Knows nothing of how they were made.
#pragma once

#include "tempo_admission/check/result.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

// Sets `is_new` in the results that are upgraded from `version`; `running` is the report for it.
void note_new_findings(const CheckReport& running, tempo::Version version, CheckReport& report);

// Sets `after_fix`. `fixed` is the report for the fixed files.
void note_fix_outcomes(const CheckReport& fixed, CheckReport& report);
// Also adds what stops Tempo only in the `fixed` files, without a position.
void note_fix_outcomes_and_uncovered_errors(const CheckReport& fixed, CheckReport& report);

}  // namespace tempo_admission::check
