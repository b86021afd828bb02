#include "tempo/strict/types/go_texts.hpp"

#include <algorithm>
#include <array>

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

}  // namespace tempo_admission::tempo
