// Tempo caps the size of a trace and the number of live traces by default. A tenant's entry
// replaces the defaults, so an entry that omits these fields has no such caps.
#pragma once

#include "policy/judge/files/files_of_write.hpp"

namespace tempo_admission::policy {

// Warns about each tenant that loses a built-in cap through this update. A cap that tempo.yaml sets
// is reported as configmap/defaults-lost instead. If an entry is already refused for its missing
// rate or burst, the caps are added to the hint of that refusal.
void warn_of_lifted_caps(FilesOfWrite& files);

}  // namespace tempo_admission::policy
