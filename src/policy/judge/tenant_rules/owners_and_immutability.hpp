// Checks the changes of a ConfigMap that leave its files alone, and still get around a protection.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Checks a new ownerReference as a deletion, and whether the caller may set `immutable: true`.
void check_owners_and_immutability(ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
