// Reports the updates of a ConfigMap that make Tempo lose stored traces, such as a retention that
// drops from 90 to 14 days.
#pragma once

#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Compares the stored ConfigMap with the new one, after the policy's rules have checked it.
// Each loss becomes a finding in the evaluation of the file that causes it.
// Files that are too large to compare count as a possible loss.
void note_lost_traces(const FilesOfWrite& files);

// Adds a warning if `decision` refuses the ConfigMap with the overrides file during an upgrade to
// Tempo 3. Helm still stores the new tempo.yaml, and leaves the compactor of Tempo 2 running. After
// a restart, that compactor ignores the new file's retention and deletes traces older than 14 days.
void warn_of_half_upgrade(const Review& review, Decision& decision);

}  // namespace tempo_admission::policy
