#include "yaml/go/resolve.hpp"

#include <array>
#include <charconv>
#include <cmath>
#include <cstdlib>
#include <limits>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission::yaml {
namespace {

// Removes the prefix and returns the base it names; "0" alone stays a number.
int take_base(std::string_view& digits) {
  if (digits.size() < 2 || digits[0] != '0') return 10;
  const char mark = digits.size() > 2 ? to_lower(digits[1]) : '0';
  const bool is_marked = mark == 'x' || mark == 'o' || mark == 'b';
  digits.remove_prefix(is_marked ? 2 : 1);
  return mark == 'x' ? 16 : mark == 'b' ? 2 : 8;
}

// Go allows "_" only between digits.
bool has_good_underscores(std::string_view text) {
  for (auto at = text.find('_'); at != text.npos; at = text.find('_', at + 1))
    if (at == 0 || at + 1 == text.size() || !is_digit(text[at - 1]) || !is_digit(text[at + 1]))
      return false;
  return true;
}

// strconv.FormatFloat's 'g' for the shortest form: an exponent below 1e-4 and from 1e6 on.
template <class Float>
std::string format(Float value) {
  if (std::isnan(value)) return ".nan";
  if (std::isinf(value)) return value > 0 ? ".inf" : "-.inf";
  const Float size = std::abs(value);
  const bool is_fixed =
      size == 0 || (size >= static_cast<Float>(1e-4) && size < static_cast<Float>(1e6));
  const auto form = is_fixed ? std::chars_format::fixed : std::chars_format::scientific;
  std::array<char, 32> buffer{};
  const auto end = std::to_chars(buffer.data(), buffer.data() + buffer.size(), value, form).ptr;
  return {buffer.data(), end};
}

}  // namespace

std::optional<GoInteger> parse_go_integer(std::string_view text, int base) {
  const bool negative = text.starts_with('-');
  const bool is_signed = negative || text.starts_with('+');
  std::string_view digits = text.substr(is_signed ? 1 : 0);
  if (base == 0) base = take_base(digits);
  std::uint64_t magnitude = 0;
  const char* const begin = digits.data();
  const char* const end = begin + digits.size();
  const auto [stopped, error] = std::from_chars(begin, end, magnitude, base);
  if (digits.empty() || error != std::errc() || stopped != end) return std::nullopt;
  constexpr auto largest = static_cast<std::uint64_t>(std::numeric_limits<std::int64_t>::max());
  if (negative) {
    if (magnitude > largest + 1) return std::nullopt;
    return static_cast<std::int64_t>(-magnitude);
  }
  if (magnitude <= largest) return static_cast<std::int64_t>(magnitude);
  if (is_signed) return std::nullopt;  // ParseUint accepts no sign
  return magnitude;
}

std::optional<double> parse_go_float(std::string_view text) {
  if (!has_good_underscores(text)) return std::nullopt;
  std::string plain(text);
  std::erase(plain, '_');
  // std::from_chars takes "inf" and "nan" too, and no plus sign.
  if (plain.find_first_not_of("0123456789+-.eE") != plain.npos || plain.starts_with("+-"))
    return std::nullopt;
  const char* const end = plain.data() + plain.size();
  double value = 0;
  const auto result = std::from_chars(plain.data() + (plain.starts_with('+') ? 1 : 0), end, value);
  if (result.ec == std::errc::invalid_argument || result.ptr != end) return std::nullopt;
  if (result.ec == std::errc()) return value;
  // Out of range: in Go, too small is zero and too large is an error. strtod tells which it is.
  value = std::strtod(plain.c_str(), nullptr);
  if (std::isinf(value)) return std::nullopt;
  return value;
}

std::string format_go_float(double value) {
  return format(value);
}

std::string format_go_float(float value) {
  return format(value);
}

}  // namespace tempo_admission::yaml
