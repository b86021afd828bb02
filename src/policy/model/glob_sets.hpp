// How the names that globs match relate to each other. An empty list stands for every name.
#pragma once

#include "policy/model/object_filter.hpp"

namespace tempo_admission::policy {

// False only if no name matches both.
[[nodiscard]] bool may_overlap(const Globs& one, const Globs& other);

// True only if `outer` matches every name that `inner` does.
[[nodiscard]] bool includes(const Globs& outer, const Globs& inner);

}  // namespace tempo_admission::policy
