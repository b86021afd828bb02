// The third step: finds each finding's line in the user's files, reports equal ones once, and makes
// the edits. It changes no verdict.
#pragma once

#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

[[nodiscard]] CheckRun place(UnplacedResults judged);

}  // namespace tempo_admission::check
