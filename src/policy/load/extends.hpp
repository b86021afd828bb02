// A user's policy file can start from a preset (a built-in policy), as in `extends: recommended`,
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
// items are appended. The file's `mode` caps the modes of the preset's rules: with `mode: warn`, an
// inherited rule in `enforce` only warns.
//
// A rule with a new name must specify which objects it selects, or an error is added to `report`.
[[nodiscard]] PolicyTree extend(PolicyTree preset, PolicyTree file, LoadReport& report);

// Enables the preset's optional rules that the user's file mentions by name, and removes the other
// optional rules. An optional rule is a rule for Services with `mode: off` in the preset.
//
// A rule with its own selector does not count as a mention. The file may be older than the optional
// rule, and use the same name by chance.
void choose_optional_rules(PolicyTree& preset, const PolicyTree& file);

// Removes the rules that have `mode: off`, and returns their names. That setting is how a file
// drops a preset's rule.
std::vector<std::string> remove_rules_that_are_off(PolicyTree& policy);

}  // namespace tempo_admission::policy
