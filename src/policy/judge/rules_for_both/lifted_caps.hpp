// Tempo caps the size of a trace and the number of live traces by default. A tenant's entry
// replaces the defaults, so an entry that omits these fields has no such caps.
#pragma once

#include "policy/judge/files/files_of_write.hpp"

namespace tempo_admission::policy {

// Warns about each tenant whose new entry omits one of Tempo's built-in caps, and so becomes
// unlimited. If the policy already refuses the entry for a missing rate or burst, the caps are
// added to the hint of that refusal. Caps that tempo.yaml sets are reported elsewhere, as
// `configmap/defaults-lost`.
void warn_of_lifted_caps(FilesOfWrite& files);

}  // namespace tempo_admission::policy
