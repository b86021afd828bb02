// Applies `retention` to what each tenant ends up with, if a review has both of Tempo's files.
#pragma once

#include <span>

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// `judged` are the rules that have judged the object, in policy order. It adds only what they have
// not reported, and never quotes the neighbour.
void note_inherited_retention(std::span<ConfigMapUnderRule* const> judged);

}  // namespace tempo_admission::policy
