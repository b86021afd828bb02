// The changes of a ConfigMap that leave its files alone, and still get around a protection.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

void check_owners_and_immutability(ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
