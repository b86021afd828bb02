// Determines whether the files that Tempo writes outlive its container.
#pragma once

#include <string_view>

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

// Returns whether everything in the directory `path` is certainly lost when the container is
// replaced. That requires that all mounts are known, and that no persistent volume holds the
// directory or a part of it. An emptyDir is not persistent.
[[nodiscard]] bool is_directory_ephemeral(std::string_view path, const TempoContainer& container);

}  // namespace tempo_admission::tempo
