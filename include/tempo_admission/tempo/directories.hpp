// Determines whether the files that Tempo writes outlive its container.
#pragma once

#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

// Returns true only if all mounts of the container are known, and no persistent volume holds the
// directory at `path` or a part of it. An emptyDir is not persistent.
[[nodiscard]] bool is_lost_with_container(std::string_view path, const TempoContainer& container);

}  // namespace tempo_admission::tempo
