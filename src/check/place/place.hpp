// The last of the three steps of a check (resolve, judge, place). It maps each finding to a line in
// the user's files, merges duplicates, and prepares the edits for --fix. It never changes whether
// an object is allowed.
#pragma once

#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

[[nodiscard]] CheckRun place(ResultsBeforeSourceMapping unplaced);

}  // namespace tempo_admission::check
