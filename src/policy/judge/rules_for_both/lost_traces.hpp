// Reports the updates of a ConfigMap that make Tempo lose stored traces, such as a retention that
// drops from 90 to 14 days.
#pragma once

#include <vector>

#include "policy/judge/checked_files.hpp"
#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::policy {

// Compares the stored ConfigMap with the new one, and returns each loss of traces under the rule
// for the file that causes it. The comparison is charged to `stored_budget`, whose rest may then
// move to the fetched ConfigMap. Files that are too large to compare count as a possible loss.
[[nodiscard]] std::vector<AssignedFinding> find_lost_traces(const CheckedFiles& checked,
                                                            Effort& stored_budget);

}  // namespace tempo_admission::policy
