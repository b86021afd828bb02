// Helm merges the mappings of several values files, but a later list replaces an earlier one. So a
// second file can drop the rules and limits of the first without a word.
#pragma once

#include "policy/load/policy_tree.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Warns of each entry of a list, and each key of a rule, that `earlier` has and `merged` lacks.
// Both are the values below `policy`. A limit with another bound is changed, and not dropped.
void warn_of_dropped_values(const PolicyTree& earlier, const PolicyTree& merged,
                            Diagnostics& warnings);

}  // namespace tempo_admission::policy
