#include "yaml/go/go_string.hpp"

#include <algorithm>
#include <cstdint>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::yaml {
namespace {

bool is_ascii_digit(char32_t c) {
  return c >= U'0' && c <= U'9';
}

bool is_key_letter(char32_t c) {
  return c >= 0x80 || is_letter(static_cast<char>(c));
}

// A number inside a key, continued from `bits`, and where it ends; wraps as Go's int64 does.
std::pair<std::int64_t, std::size_t> number_at(std::u32string_view text, std::size_t at,
                                               std::uint64_t bits) {
  for (; at < text.size() && is_ascii_digit(text[at]); ++at) bits = bits * 10 + (text[at] - U'0');
  return {static_cast<std::int64_t>(bits), at};
}

// Digits other than 0 precede: a 0 here does not lead its number.
bool is_inside_number(std::u32string_view text, std::size_t at) {
  while (at > 0 && is_ascii_digit(text[at - 1]))
    if (text[--at] != U'0') return true;
  return false;
}

bool is_number_before(std::u32string_view a, std::u32string_view b, std::size_t at) {
  const bool has_zero = a[at] == U'0' || b[at] == U'0';
  const std::uint64_t start = has_zero && is_inside_number(a, at) ? 1 : 0;
  return std::pair(number_at(a, at, start), a[at]) < std::pair(number_at(b, at, start), b[at]);
}

}  // namespace

std::u32string code_points_of(std::string_view key) {
  std::u32string points;
  while (!key.empty()) {
    const auto next = first_code_point(key);
    points += next.value;
    key.remove_prefix(next.length);
  }
  return points;
}

bool is_key_before(std::u32string_view a, std::u32string_view b) {
  const auto [in_a, in_b] = std::ranges::mismatch(a, b);
  if (in_a == a.end() || in_b == b.end()) return a.size() < b.size();
  const bool a_is_letter = is_key_letter(*in_a);
  const bool b_is_letter = is_key_letter(*in_b);
  if (a_is_letter && b_is_letter) return *in_a < *in_b;
  if (a_is_letter || b_is_letter) return b_is_letter;
  return is_number_before(a, b, static_cast<std::size_t>(in_a - a.begin()));
}

}  // namespace tempo_admission::yaml
