// Compares two lists of globs, such as ["team-*"] and ["team-a", "shop"], by the names that they
// match. A list matches a name if any of its globs does. An empty list matches every name.
#pragma once

#include "policy/model/object_filter.hpp"

namespace tempo_admission::policy {

// Returns whether some name may match both lists. Returns true if that cannot be decided.
[[nodiscard]] bool may_overlap(const Globs& left, const Globs& right);

// Returns whether `outer` matches every name that `inner` matches, as ["team-*"] does for
// ["team-a"]. Returns false if that cannot be decided.
[[nodiscard]] bool includes(const Globs& outer, const Globs& inner);

}  // namespace tempo_admission::policy
