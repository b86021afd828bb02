// Records in each finding the value that it is about.
#pragma once

#include "check/judge/unplaced_results.hpp"

namespace tempo_admission::check {

// Sets each empty `offending_value` to the scalar at the finding's position, if there is one.
void fill_offending_values(InputResult& input_result);

}  // namespace tempo_admission::check
