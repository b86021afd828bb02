// The policy can limit how long tenants keep their traces, as in `retention: [{min: 30d}]`. A
// tenant without a retention in the overrides file inherits one, usually from tempo.yaml, so only
// both files together show whether that tenant meets the limit.
#pragma once

#include "policy/judge/checked_files.hpp"
#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::policy {

// Checks the inherited retentions against the policy's limits, if both files are available. Each
// violation is added to `checked`, unless a rule has already reported it. The rest of
// `stored_budget` may move to the fetched ConfigMap.
void note_inherited_retention(CheckedFiles& checked, Effort& stored_budget);

}  // namespace tempo_admission::policy
