// Applies `retention` to what each tenant ends up with, if a review has both of Tempo's files.
#pragma once

#include <span>

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// `evaluations` has the object once for each rule that has checked it, in policy order. This adds
// only what those rules have not reported, and never quotes a file of another ConfigMap.
void note_inherited_retention(std::span<ConfigMapUnderRule* const> evaluations);

}  // namespace tempo_admission::policy
