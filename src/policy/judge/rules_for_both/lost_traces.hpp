// Reports the updates of a ConfigMap that make Tempo lose stored traces, such as a retention that
// drops from 90 to 14 days.
#pragma once

#include "policy/judge/files/files_of_write.hpp"

namespace tempo_admission::policy {

// Compares the stored ConfigMap with the new one, and reports each loss of traces under the rule
// for the file that causes it. Call this after the policy's rules have checked the ConfigMap. Files
// that are too large to compare count as a possible loss.
void note_lost_traces(const FilesOfWrite& files);

}  // namespace tempo_admission::policy
