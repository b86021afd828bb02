// Builds the record of why a write was admitted although it has violations.
#pragma once

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Returns why an error in this mode passes, or `none` if it does not.
[[nodiscard]] Excuse excuse_of_mode(Mode mode, EvidenceSet evidence);

// Each of these records a violation, or only counts it if it is old. The findings must have been
// weighed. One that refuses the write, or that is no violation, leaves no record.
void record_excuse(ExcusedViolation violation, Excused& excused);
void record_excuse(const Finding& finding, Excused& excused);
void record_excuse(const SuppressedFinding& suppressed, Excused& excused);

void append_excuses(Excused part, Excused& excused);

// Returns the whole record of a concluded decision. It is empty if the write is refused.
[[nodiscard]] Excused excuses_of(const Question& question, const Decision& decision);

}  // namespace tempo_admission::policy
