// Merges a policy file into the preset (a built-in policy) that its `extends` names. The result is
// an ordinary policy, so this knows only the keys that merge in a way of their own.
#pragma once

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Returns the merged policy. Mappings are merged by key, and rules by name. A list in the file
// replaces the preset's, except under `exempt`, `limits` and `suppressions`, where it is appended.
// The file's `mode` caps the modes of the preset's rules.
//
// Reports a rule that neither names a rule of the preset nor says what it selects.
[[nodiscard]] PolicyTree extend(PolicyTree preset, PolicyTree file, LoadReport& report);

// Removes the rules that have `mode: off`.
void remove_rules_that_are_off(PolicyTree& policy);

}  // namespace tempo_admission::policy
