// Helm merges the mappings of several values files, but a later list replaces an earlier one. So a
// second file can silently drop the rules and limits of the first.
#pragma once

#include "policy/load/policy_tree.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Warns about each list item and each key of a rule that is in `earlier` but missing from `merged`.
// Both trees hold the values below `policy`. A limit whose bound has merely changed does not count
// as dropped.
void warn_of_dropped_values(const PolicyTree& earlier, const PolicyTree& merged,
                            Diagnostics& warnings);

}  // namespace tempo_admission::policy
