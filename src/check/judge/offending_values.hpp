// Notes in findings which value they are about.
#pragma once

#include "check/judge/judged.hpp"

namespace tempo_admission::check {

// Gives each finding without an offending value the scalar at its position, if there is one.
void note_offending_values(Answer& answer);

}  // namespace tempo_admission::check
