// Some mistakes show only in Tempo's two files together. For example, a tenant in the overrides
// file uses a forwarder that tempo.yaml does not define. The files are often in two ConfigMaps.
// When a user writes one ConfigMap, the webhook fetches the other, called the neighbour.
#pragma once

#include <vector>

#include "policy/judge/checked_files.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Checks the written file together with Tempo's other file, which is in the fetched ConfigMap
// `neighbour`. A mistake only gets a warning, because the user may be about to update that
// ConfigMap too. The warnings never quote it, because the user may have no right to read it.
[[nodiscard]] std::vector<AssignedFinding> check_beside_neighbour(const CheckedFiles& checked,
                                                                  const Neighbour& neighbour);

// If the result refuses the write, changes the hints that recommend `scan` to recommend `check`.
// `scan` sees only stored objects, and a refused ConfigMap is not stored.
void replace_advice_to_scan(ReviewResult& result);

}  // namespace tempo_admission::policy
