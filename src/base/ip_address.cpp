#include "tempo_admission/base/ip_address.hpp"

#include <algorithm>
#include <cstddef>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission {
namespace {

bool is_octet(std::string_view text) {
  if (text.empty() || text.size() > 3 || (text.size() > 1 && text.front() == '0')) return false;
  int value = 0;
  for (const char c : text) {
    if (!is_digit(c)) return false;
    value = value * 10 + (c - '0');
  }
  return value <= 255;
}

constexpr std::size_t all_groups = 8;  // of 16 bits

// The groups of a part without "::", the last of which may be an IPv4 address; 0 if malformed.
std::size_t groups(std::string_view text, bool ends_address) {
  for (std::size_t count = 1; count <= all_groups; ++count) {
    const auto digits = std::min(text.find_first_not_of("0123456789abcdefABCDEF"), text.size());
    if (digits == 0 || digits > 4) return 0;
    if (digits == text.size()) return count;
    if (text[digits] == '.') return ends_address && is_ipv4(text) ? count + 1 : 0;
    if (text[digits] != ':') return 0;
    text.remove_prefix(digits + 1);
  }
  return 0;
}

}  // namespace

bool is_ipv4(std::string_view text) {
  for (int octets = 1; octets < 4; ++octets) {
    const auto dot = text.find('.');
    if (dot == std::string_view::npos || !is_octet(text.substr(0, dot))) return false;
    text.remove_prefix(dot + 1);
  }
  return is_octet(text);
}

bool is_ipv6(std::string_view text) {
  if (const auto percent = text.find('%'); percent != std::string_view::npos) {
    if (percent + 1 == text.size()) return false;
    text = text.substr(0, percent);
  }
  const auto gap = text.find("::");
  if (gap == std::string_view::npos) return groups(text, true) == all_groups;
  const auto left = text.substr(0, gap);
  const auto right = text.substr(gap + 2);
  const auto before = left.empty() ? 0 : groups(left, false);
  const auto after = right.empty() ? 0 : groups(right, true);
  if ((before == 0 && !left.empty()) || (after == 0 && !right.empty())) return false;
  return before + after < all_groups;
}

}  // namespace tempo_admission
