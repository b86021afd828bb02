// A policy file can extend a preset (a built-in policy), and may weaken the preset by accident. For
// example, adding `namespaces: [shop]` to a preset's rule turns that rule off in all other
// namespaces.
#pragma once

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// Compares the YAML of the two policies before they are merged. Adds a warning to `report` for each
// setting that weakens the preset. The warning describes the protection that is lost.
//
// The file's top-level `mode` and `namespaceModes` get no warning, because lowering them is the
// intended way to introduce a policy step by step.
void warn_of_weakened_preset(const PolicyTree& preset, const PolicyTree& file, LoadReport& report);

}  // namespace tempo_admission::policy
