// A user's policy file can start from a preset (a built-in policy), as in `extends: default`,
// and list only its changes. This header merges the two into one ordinary policy. A PolicyTree is
// the editable YAML of a policy.
#pragma once

#include <string>
#include <vector>

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Returns the merged policy. Mappings are merged by key, and rules by name. A list in the file
// replaces the preset's list, except under `exempt`, `limits` and `suppressions`, where the file's
// items are appended. The file's new rules follow the preset's, except for the
// preset's `fallback_service_rule`.
//
// A rule with a new name must specify which objects it selects, or an error is added to `report`.
[[nodiscard]] PolicyTree extend(PolicyTree preset, PolicyTree file, LoadReport& report);

// Removes the rules that have `mode: off`, and returns their names. That setting is how a file
// drops a preset's rule.
std::vector<std::string> remove_rules_that_are_off(PolicyTree& policy);

}  // namespace tempo_admission::policy
