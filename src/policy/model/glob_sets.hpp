// Compares the sets of names that lists of globs match. An empty list stands for every name.
#pragma once

#include "policy/model/object_filter.hpp"

namespace tempo_admission::policy {

// Returns false only if no name matches both.
[[nodiscard]] bool may_overlap(const Globs& left, const Globs& right);

// Returns true only if `outer` matches every name that `inner` does.
[[nodiscard]] bool includes(const Globs& outer, const Globs& inner);

}  // namespace tempo_admission::policy
