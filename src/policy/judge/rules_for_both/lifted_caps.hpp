// Tempo caps the size of a trace and the number of live traces by default. A tenant's entry
// replaces the defaults, so one that omits these fields has no such caps.
#pragma once

#include "policy/judge/files/files_of_write.hpp"

namespace tempo_admission::policy {

// Warns of each tenant that loses such a cap by this update. A cap that tempo.yaml sets is left to
// configmap/defaults-lost. If an entry is refused for its missing rate or burst, the refusal names
// the caps instead.
void warn_of_lifted_caps(FilesOfWrite& files);

}  // namespace tempo_admission::policy
