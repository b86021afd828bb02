// What the written file lacks beside the one in its neighbour. That file may be the next to change,
// so these only warn. They quote nothing of it.
#pragma once

#include <span>

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Fills the neighbour's `warnings`, with what the comparison for losses has left of its budget.
void warn_beside_neighbour(std::span<ConfigMapUnderRule* const> judged);

}  // namespace tempo_admission::policy
