// Writes durations in the largest unit that loses nothing.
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
// Go has no days.
inline constexpr std::span<const DurationUnit> go_duration_units =
    std::span(display_duration_units).subspan(1);

// "30d". The last of the units must be 1.
[[nodiscard]] inline std::string format_in_largest_unit(std::uint64_t size,
                                                        std::span<const DurationUnit> units) {
  const auto divides = [size](const DurationUnit& one) { return size % one.nanoseconds == 0; };
  const DurationUnit& unit = *std::ranges::find_if(units, divides);
  return size == 0 ? "0" : std::to_string(size / unit.nanoseconds).append(unit.name);
}

}  // namespace tempo_admission
