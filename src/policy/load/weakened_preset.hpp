// Warns of what a policy takes away from the preset (a built-in policy) that it extends. Each
// warning names what is left unguarded.
#pragma once

#include "policy/load/policy_tree.hpp"
#include "policy/policy_reader.hpp"

namespace tempo_admission::policy {

// The file's own `mode` and `namespaceModes` are the way to roll a policy out, and get no warning.
void warn_of_weakened_preset(const PolicyTree& preset, const PolicyTree& file, LoadReport& report);

}  // namespace tempo_admission::policy
