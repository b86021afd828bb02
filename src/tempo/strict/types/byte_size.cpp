#include "tempo/strict/types/go_texts.hpp"

#include <cmath>
#include <cstdint>
#include <optional>
#include <string>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission::tempo {
namespace {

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
  if (!whole) return std::nullopt;
  bool has_digits = text.size() != before;
  auto number = static_cast<double>(*whole);
  if (!text.empty() && text.front() == '.') {
    text.remove_prefix(1);
    const auto digits = text.size();
    const auto fraction = leading_int(text);
    if (!fraction) return std::nullopt;
    double scale = 1;
    for (auto n = digits - text.size(); n > 0; --n) scale *= 10;
    number += static_cast<double>(*fraction) / scale;
    has_digits = has_digits || digits != text.size();
  }
  return has_digits ? std::optional(number) : std::nullopt;
}

std::optional<double> unit_bytes(std::string_view unit, std::string_view suffix) {
  if (unit == "B") return 1;
  constexpr std::string_view prefixes = "KMGTPE";
  const auto power = unit.empty() ? std::string_view::npos : prefixes.find(unit.front());
  if (power == std::string_view::npos || unit.substr(1) != suffix) return std::nullopt;
  return std::pow(1024.0, static_cast<double>(power + 1));
}

bool parses(std::string_view text, std::string_view suffix) {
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

bool is_byte_size(std::string_view text) {
  return parses(text, "iB") || parses(text, "B");
}

}  // namespace tempo_admission::tempo
