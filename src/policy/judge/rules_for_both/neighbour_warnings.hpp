// Checks the written file together with Tempo's other file, which is in another ConfigMap, the
// neighbour. That file may be the next to change, so the findings only warn. They quote none of it.
#pragma once

#include <span>

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Fills the neighbour's `warnings`, within the budget of work that the search for lost traces has
// left. `evaluations` has the object once for each rule that has checked it.
void warn_beside_neighbour(std::span<ConfigMapUnderRule* const> evaluations);

}  // namespace tempo_admission::policy
