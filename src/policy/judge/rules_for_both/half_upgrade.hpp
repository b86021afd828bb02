// Warns about the inconsistent state that results if only one of the two ConfigMaps of an upgrade
// to Tempo 3 is refused.
#pragma once

#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Adds a warning if `decision` refuses the ConfigMap with the overrides file during an upgrade to
// Tempo 3. Helm still stores the new tempo.yaml, and leaves the compactor of Tempo 2 running. After
// a restart, that compactor ignores the new file's retention and deletes traces older than 14 days.
void warn_of_half_upgrade(const Review& review, Decision& decision);

// Adds a warning if `decision` refuses the tempo.yaml of an upgrade to Tempo 3, and the Tempo 2
// that keeps running would not load the stored overrides file.
void warn_of_stranded_tenants(const Review& review, const FilesOfWrite& files, Decision& decision);

}  // namespace tempo_admission::policy
