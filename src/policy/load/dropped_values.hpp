// Helm merges the mappings of several values files, but a later list replaces an earlier one. So a
// second file can silently drop the rules and limits of the first.
#pragma once

#include "policy/load/policy_tree.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Warns about list items and rule keys that are lost when Helm merges several values files.
// `earlier` is the `policy` section of one file, and `merged` is that section after the merge. A
// limit whose `min` or `max` has merely changed does not count as lost.
void warn_of_dropped_values(const PolicyTree& earlier, const PolicyTree& merged,
                            Diagnostics& warnings);

}  // namespace tempo_admission::policy
