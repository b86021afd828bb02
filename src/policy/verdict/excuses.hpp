// Builds the record of why a write was admitted although it has violations.
#pragma once

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {

// Returns the reason why an error in this mode does not refuse the write, or `none` if it does.
[[nodiscard]] Excuse excuse_of_mode(Mode mode, EvidenceSet evidence);

// Each overload records a violation and why it does not refuse the write. A violation that the
// stored object already has is only counted. Nothing is recorded for a finding that refuses the
// write or is not a violation. A finding must already have passed through
// FindingCollector::weigh().
void record_excuse(ExcusedViolation violation, Excused& excused);
void record_excuse(const Finding& finding, Excused& excused);
void record_excuse(const SuppressedFinding& suppressed, Excused& excused);

void append_excuses(Excused part, Excused& excused);

// Returns the violations that a finished decision lets pass, each with the reason. The result is
// empty if the write is refused.
[[nodiscard]] Excused excuses_of(const Question& question, const Decision& decision);

}  // namespace tempo_admission::policy
