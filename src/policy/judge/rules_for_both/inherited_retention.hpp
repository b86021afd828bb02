// The policy can limit how long tenants keep their traces, as in `retention: [{min: 30d}]`. A
// tenant without a retention in the overrides file inherits one, usually from tempo.yaml, so only
// both files together show whether that tenant meets the limit.
#pragma once

#include "policy/judge/files/files_of_write.hpp"

namespace tempo_admission::policy {

// Checks the inherited retentions against the policy's limits, if both files are available. Each
// violation is added to one of `files.evaluations()`, unless a rule has already reported it.
void note_inherited_retention(FilesOfWrite& files);

}  // namespace tempo_admission::policy
