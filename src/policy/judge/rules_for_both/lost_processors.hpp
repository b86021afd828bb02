// A tenant's entry inherits no processors, so its first entry can stop the metrics that the
// metrics-generator makes from its spans. Those metrics are never made later.
#pragma once

#include "policy/judge/checked_files.hpp"

namespace tempo_admission::policy {

// Adds an error for each entry that the update adds without the processors that its tenant has had.
void refuse_lost_processors(CheckedFiles& checked);

}  // namespace tempo_admission::policy
