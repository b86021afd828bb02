// Notes in findings which value they are about.
#pragma once

#include "check/judge/unplaced_results.hpp"

namespace tempo_admission::check {

// Gives each finding without an offending value the scalar at its position, if there is one.
void fill_offending_values(InputResult& checked);

}  // namespace tempo_admission::check
