// Warns of what an upgrade to Tempo 3 leaves behind if only one of its two ConfigMaps is refused.
#pragma once

#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Adds a warning if `decision` refuses the ConfigMap with the overrides file during an upgrade to
// Tempo 3. Helm still stores the new tempo.yaml, and leaves the compactor of Tempo 2 running. After
// a restart, that compactor ignores the new file's retention and deletes traces older than 14 days.
void warn_of_half_upgrade(const Review& review, Decision& decision);

// Adds a warning if `decision` refuses the tempo.yaml of such an upgrade, and the Tempo 2 that goes
// on running would not load the stored tenants.
void warn_of_stranded_tenants(const Review& review, const FilesOfWrite& files, Decision& decision);

}  // namespace tempo_admission::policy
