// Parses and formats numbers like Go's strconv package.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

namespace tempo_admission::yaml {

using GoInteger = std::variant<std::int64_t, std::uint64_t>;

// Tries strconv.ParseInt and then ParseUint, and returns nullopt if both fail. With base 0, a
// prefix (0x, 0o, 0b or 0) after the optional sign selects the base.
[[nodiscard]] std::optional<GoInteger> parse_go_integer(std::string_view text, int base);

// Like strconv.ParseFloat for a decimal number. Returns nullopt if it is invalid or out of range.
[[nodiscard]] std::optional<double> parse_go_float(std::string_view text);

// Like strconv.FormatFloat(value, 'g', -1, 64), but spells infinities and NaN as YAML does.
[[nodiscard]] std::string format_go_float(double value);
// The same with bitSize 32.
[[nodiscard]] std::string format_go_float(float value);

}  // namespace tempo_admission::yaml
