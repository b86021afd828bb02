#include "tempo/strict/types/go_texts.hpp"

#include <algorithm>
#include <array>
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr char32_t kelvin_sign = 0x212A;
constexpr char32_t capital_i_with_dot = 0x130;
constexpr char32_t long_s = 0x17F;

// unicode.IsSpace().
bool is_space(char32_t c) {
  constexpr std::array<char32_t, 14> others = {0x09,   0x0A,   0x0B,   0x0C,   0x0D,
                                               0x20,   0x85,   0xA0,   0x1680, 0x2028,
                                               0x2029, 0x202F, 0x205F, 0x3000};
  const bool is_quad = c >= 0x2000 && c <= 0x200A;
  return is_quad || std::find(others.begin(), others.end(), c) != others.end();
}

// The text with A-Z in lower case, and `from` as `to`, besides the Kelvin sign as "k".
std::string folded(std::string_view text, char32_t from, char to) {
  std::string folded;
  while (!text.empty()) {
    const auto point = first_code_point(text);
    if (point.value == kelvin_sign)
      folded += 'k';
    else if (point.value == from)
      folded += to;
    else if (point.length == 1)
      folded += to_lower(text.front());
    else
      folded += text.substr(0, point.length);
    text.remove_prefix(point.length);
  }
  return folded;
}

// Digits as Go's leadingInt reads them; nullopt where it gives up, a little before 2^63.
std::optional<std::int64_t> leading_int(std::string_view& text) {
  constexpr std::int64_t too_large = (INT64_MAX - 9) / 10;
  std::int64_t number = 0;
  while (!text.empty() && is_digit(text.front())) {
    if (number >= too_large) return std::nullopt;
    number = number * 10 + (text.front() - '0');
    text.remove_prefix(1);
  }
  return number;
}

// A number and its fraction; nullopt without a digit.
std::optional<double> leading_number(std::string_view& text) {
  const auto before = text.size();
  const auto whole = leading_int(text);
  const bool has_point = text.starts_with('.');
  if (has_point) text.remove_prefix(1);
  const auto behind_point = text.size();
  const auto fraction = leading_int(text);
  if (!whole || !fraction || before - text.size() == (has_point ? 1 : 0)) return std::nullopt;
  double scale = 1;
  for (auto n = behind_point - text.size(); n > 0; --n) scale *= 10;
  return static_cast<double>(*whole) + static_cast<double>(*fraction) / scale;
}

std::optional<double> unit_bytes(std::string_view unit, std::string_view suffix) {
  if (unit == "B") return 1;
  constexpr std::string_view prefixes = "KMGTPE";
  const auto power = unit.empty() ? std::string_view::npos : prefixes.find(unit.front());
  if (power == std::string_view::npos || unit.substr(1) != suffix) return std::nullopt;
  return std::pow(1024.0, static_cast<double>(power + 1));
}

bool is_size_with(std::string_view text, std::string_view suffix) {
  const bool negative = text.starts_with('-');
  if (negative || text.starts_with('+')) text.remove_prefix(1);
  if (text == "0") return true;
  if (text.empty()) return false;
  double total = 0;
  while (!text.empty()) {
    const auto number = leading_number(text);
    if (!number) return false;
    const auto unit = text.substr(0, text.find_first_of(".0123456789"));
    text.remove_prefix(unit.size());
    const auto bytes = unit_bytes(unit, suffix);
    if (!bytes) return false;
    total += *number * *bytes;
  }
  return total <= 0x1p63;
}

}  // namespace

std::string go_lower_case(std::string_view text) {
  return folded(text, capital_i_with_dot, 'i');
}

bool go_equal_fold(std::string_view text, std::string_view ascii_word) {
  return folded(text, long_s, 's') == lower_case(ascii_word);
}

std::string_view go_trimmed(std::string_view text) {
  while (!text.empty()) {
    const auto point = first_code_point(text);
    if (!point.valid || !is_space(point.value)) break;
    text.remove_prefix(point.length);
  }
  std::size_t end = 0;
  for (std::size_t at = 0; at < text.size();) {
    const auto point = first_code_point(text.substr(at));
    at += point.length;
    if (!point.valid || !is_space(point.value)) end = at;
  }
  return text.substr(0, end);
}

bool is_byte_size(std::string_view text) {
  return is_size_with(text, "iB") || is_size_with(text, "B");
}

}  // namespace tempo_admission::tempo
