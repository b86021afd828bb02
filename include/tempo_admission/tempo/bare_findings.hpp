// Findings without words, for callers that fix an overrides file: they need every finding, but
// describing one costs several times as much as finding it. Knows nothing of how they are shown.
#pragma once

#include <cstddef>
#include <limits>

#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::tempo {

// As max_diagnostics: every finding is listed and described.
inline constexpr std::size_t all_described = 1'000'000;
// The same, but in an overrides file only the first `described_per_code` of each code are
// described. The others are bare; warnings without an edit are only counted.
inline constexpr std::size_t all_to_fix = std::numeric_limits<std::size_t>::max();
inline constexpr std::size_t described_per_code = 100;

// A bare finding has everything except its message and hint.
[[nodiscard]] inline bool is_bare(const Diagnostic& what) {
  return what.message.empty();
}

}  // namespace tempo_admission::tempo
