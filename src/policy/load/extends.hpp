// Merges a policy file into the preset (a built-in policy) that its `extends` names. The result is
// an ordinary policy, so this knows only the keys that merge in a way of their own.
#pragma once

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Mappings merge by key and rules by name. Lists replace, but those of `exempt`, `limits` and
// `suppressions` add. The file's mode caps the modes of the preset's rules. Reports a rule that
// looks like a change and has nothing to change; the loader reports every other mistake.
[[nodiscard]] PolicyTree extend(PolicyTree preset, PolicyTree file, LoadReport& report);

// Removes the rules that have `mode: off`.
void remove_rules_that_are_off(PolicyTree& policy);

}  // namespace tempo_admission::policy
