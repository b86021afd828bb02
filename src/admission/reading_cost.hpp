// The code behind the command `check` reads manifests without a budget, and may read any string in
// one as YAML. So a review first charges the most that this could cost to its Effort, which is its
// budget of work.
#pragma once

#include <cstddef>
#include <string_view>

#include "tempo_admission/base/effort.hpp"

namespace tempo_admission::admission {

// A shorter string cannot hold enough aliases to matter, and most strings are that short.
inline constexpr std::size_t least_costly_bytes = 48;

// Reads the manifest and the YAML in its strings once, with aliases expanded. Returns false if that
// takes more than `effort` has left.
[[nodiscard]] bool pay_for_reading(std::string_view manifest, Effort& effort);

}  // namespace tempo_admission::admission
