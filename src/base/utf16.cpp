#include "tempo_admission/base/utf16.hpp"

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission {
namespace {

// RFC 2781: a code point above U+FFFF is encoded as two surrogates with ten bits each.
constexpr char32_t first_supplementary = 0x10000;
constexpr char32_t high_surrogate = 0xD800;
constexpr char32_t low_surrogate = 0xDC00;
constexpr char32_t ten_bits = 0x3FF;

bool is_little_endian(std::string_view bytes) {
  return bytes.starts_with('\xFF');
}

}  // namespace

std::optional<std::string> as_utf8(std::string_view bytes) {
  if (!has_utf16_mark(bytes)) return std::string(bytes);
  const std::size_t low_byte_index = is_little_endian(bytes) ? 0 : 1;
  const auto unit_at = [&](std::size_t offset) -> char32_t {
    const auto byte = [&](std::size_t i) -> char32_t {
      return i < bytes.size() ? static_cast<unsigned char>(bytes[i]) : 0U;
    };
    return byte(offset + low_byte_index) | byte(offset + 1 - low_byte_index) << 8U;
  };
  std::string text;
  for (std::size_t offset = 0; offset < bytes.size(); offset += 2) {
    char32_t value = unit_at(offset);
    if ((value & ~ten_bits) == high_surrogate) {
      offset += 2;
      value = first_supplementary + ((value & ten_bits) << 10U | (unit_at(offset) & ten_bits));
    }
    append_utf8(text, value);
  }
  // An odd trailing byte or an unpaired surrogate does not survive the round trip.
  if (encoded_like(bytes, text) != bytes) return std::nullopt;
  return text;
}

std::string encoded_like(std::string_view original, std::string_view text) {
  if (!has_utf16_mark(original)) return std::string(text);
  const unsigned first_shift = is_little_endian(original) ? 0 : 8;
  std::string bytes;
  const auto append_unit = [&](char32_t unit) {
    bytes += static_cast<char>(unit >> first_shift & 0xFFU);
    bytes += static_cast<char>(unit >> (8 - first_shift) & 0xFFU);
  };
  while (!text.empty()) {
    const CodePoint next = first_code_point(text);
    text.remove_prefix(next.length);
    if (next.value >= first_supplementary)
      append_unit(high_surrogate | (next.value - first_supplementary) >> 10U);
    append_unit(next.value >= first_supplementary ? low_surrogate | (next.value & ten_bits)
                                                  : next.value);
  }
  return bytes;
}

}  // namespace tempo_admission
