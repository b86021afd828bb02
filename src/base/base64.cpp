#include "tempo_admission/base/base64.hpp"

#include <algorithm>
#include <array>
#include <cstddef>
#include <cstdint>

namespace tempo_admission {
namespace {

constexpr char alphabet[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
constexpr std::uint8_t no_digit = 0xFF;

constexpr std::array<std::uint8_t, 256> digit_values = [] {
  std::array<std::uint8_t, 256> values{};
  values.fill(no_digit);
  for (std::size_t i = 0; i < 64; ++i)
    values[static_cast<unsigned char>(alphabet[i])] = static_cast<std::uint8_t>(i);
  return values;
}();

constexpr std::uint32_t byte(char c) {
  return static_cast<unsigned char>(c);
}

// Writes three bytes as four digits.
void write_group(char* out, std::uint32_t group) {
  out[0] = alphabet[group >> 18U];
  out[1] = alphabet[group >> 12U & 63U];
  out[2] = alphabet[group >> 6U & 63U];
  out[3] = alphabet[group & 63U];
}

std::size_t padding_of(std::string_view digits) {
  if (digits.ends_with("==")) return 2;
  return digits.ends_with('=') ? 1 : 0;
}

}  // namespace

void append_base64(TextBuffer& text, std::string_view bytes) {
  const std::size_t size = (bytes.size() + 2) / 3 * 4;
  char* out = text.room(size);
  char* const end = out + size;
  const char* in = bytes.data();
  for (std::size_t groups = bytes.size() / 3; groups > 0; --groups, in += 3, out += 4)
    write_group(out, byte(in[0]) << 16U | byte(in[1]) << 8U | byte(in[2]));
  if (const std::size_t left = bytes.size() % 3; left > 0) {
    write_group(out, byte(in[0]) << 16U | (left == 2 ? byte(in[1]) << 8U : 0U));
    std::fill(out + left + 1, out + 4, '=');
  }
  text.commit(end);
}

std::optional<std::string> decode_base64(std::string_view text) {
  std::string digits(text);
  std::erase_if(digits, [](char c) { return c == '\n' || c == '\r'; });
  if (digits.size() % 4 != 0) return std::nullopt;
  const std::size_t padding = padding_of(digits);
  digits.replace(digits.size() - padding, padding, padding, alphabet[0]);
  std::string bytes(digits.size() / 4 * 3, '\0');
  char* out = bytes.data();
  for (std::string_view rest = digits; !rest.empty(); rest.remove_prefix(4)) {
    const auto value = [&](std::size_t i) -> std::uint32_t { return digit_values[byte(rest[i])]; };
    if ((value(0) | value(1) | value(2) | value(3)) == no_digit) return std::nullopt;
    const std::uint32_t group = value(0) << 18U | value(1) << 12U | value(2) << 6U | value(3);
    *out++ = static_cast<char>(group >> 16U);
    *out++ = static_cast<char>(group >> 8U);
    *out++ = static_cast<char>(group);
  }
  bytes.resize(bytes.size() - padding);
  return bytes;
}

}  // namespace tempo_admission
