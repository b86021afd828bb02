// A limit in a policy restricts one of Tempo's settings. This header warns of limits that cannot
// work as written. For example, no value meets both `min: 20MB` and `max: 10MB`, and `max: 50MB`
// for one tenant has no effect if all tenants have `max: 10MB`.
#pragma once

#include <vector>

#include "policy/model/model.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Warns of limits that contradict each other or never apply. `model` is a policy that was loaded
// without error. The two lists give the nodes of the policy file at which to report:
//
//   rules[i]      is the node of model.texts[i], a rule with limits for a file in ConfigMaps.
//   retention[i]  is the node of model.retention[i], a limit on how long traces are kept.
//
// Call this function before follow_moved_fields(), which adds limits that have no node in the file.
void warn_of_limit_conflicts(const Model& model, const std::vector<Location>& rules,
                             const std::vector<Location>& retention);

}  // namespace tempo_admission::policy
