// A rule of the policy can protect a ConfigMap of tenants against deletion, and can list the users
// who may change the tenants. Two updates could get around that without touching the data:
// - A new ownerReference makes the garbage collector delete the ConfigMap once the owner is gone.
// - `immutable: true` blocks all later changes of the data, even by the listed users.
#pragma once

#include "policy/judge/config_map_under_rule.hpp"

namespace tempo_admission::policy {

// Checks an update that adds an ownerReference or sets `immutable: true`, and adds the findings to
// `config_map.findings`. For the first, the rule must allow the user to delete the ConfigMap. For
// the second, it must allow the user to change the tenants.
void check_owners_and_immutability(ConfigMapUnderRule& config_map);

}  // namespace tempo_admission::policy
