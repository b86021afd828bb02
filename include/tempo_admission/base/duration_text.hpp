// Formats a duration in the largest unit that represents it exactly.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <span>
#include <string>

#include "tempo_admission/base/go_duration.hpp"

namespace tempo_admission {

inline constexpr auto display_duration_units =
    std::to_array<DurationUnit>({{"d", day}, {"h", hour}, {"m", minute}, {"s", second}, {"ns", 1}});
// Go's duration syntax has no unit for days.
inline constexpr std::span<const DurationUnit> go_duration_units =
    std::span(display_duration_units).subspan(1);

// Returns, for example, "30d". `units` must be in descending order, and end with one nanosecond.
[[nodiscard]] inline std::string format_in_largest_unit(std::uint64_t nanoseconds,
                                                        std::span<const DurationUnit> units) {
  const auto divides_evenly = [nanoseconds](const DurationUnit& candidate) {
    return nanoseconds % candidate.nanoseconds == 0;
  };
  const DurationUnit& unit = *std::ranges::find_if(units, divides_evenly);
  return nanoseconds == 0 ? "0" : std::to_string(nanoseconds / unit.nanoseconds).append(unit.name);
}

}  // namespace tempo_admission
