#include "yaml/source_text.hpp"

#include <algorithm>
#include <bit>

#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/yaml/encoding.hpp"

namespace tempo_admission::yaml {
namespace {

unsigned byte_at(std::string_view text, std::size_t offset) {
  return static_cast<unsigned char>(text[offset]);
}

bool is_allowed(unsigned code_point) {
  if (code_point < 0x20) return code_point == '\t' || code_point == '\n' || code_point == '\r';
  if (code_point < 0x7F || code_point == 0x85) return true;
  return code_point >= 0xA0 && code_point != 0xFFFE && code_point != 0xFFFF;
}

// Without branches and wider types, so that compilers use vectors.
inline bool is_plain_byte(char c) {
  const auto byte = static_cast<unsigned char>(c);
  const bool is_blank = (byte == '\t') | (byte == '\n') | (byte == '\r');
  const bool is_shown = static_cast<unsigned char>(byte - 0x20) < 0x5F;
  return is_blank | is_shown;
}

constexpr std::size_t block_bytes = 32;

bool is_plain_block(const char* block) {
  unsigned char strange = 0;
  for (std::size_t i = 0; i < block_bytes; ++i)
    strange |= static_cast<unsigned char>(!is_plain_byte(block[i]));
  return strange == 0;
}

std::size_t end_of_plain_bytes(std::string_view text, std::size_t start) {
  while (text.size() - start >= block_bytes && is_plain_block(text.data() + start))
    start += block_bytes;
  while (start < text.size() && is_plain_byte(text[start])) ++start;
  return start;
}

struct Decoded {
  unsigned code_point = 0;
  std::size_t width = 0;  // 0: not UTF-8
  unsigned culprit = 0;   // the invalid byte
  bool is_cut_off = false;
};

Decoded decode_utf8(std::string_view raw, std::size_t offset) {
  if (const auto point = first_code_point(raw.substr(offset)); point.valid)
    return {.code_point = point.value, .width = point.length};
  const unsigned lead = byte_at(raw, offset);
  const auto width = static_cast<std::size_t>(std::countl_one(static_cast<unsigned char>(lead)));
  if (width < 2 || width > 4) return {.culprit = lead};
  if (offset + width > raw.size()) return {.culprit = lead, .is_cut_off = true};
  for (std::size_t i = 1; i < width; ++i)
    if (const unsigned byte = byte_at(raw, offset + i); (byte & 0xC0) != 0x80)
      return {.culprit = byte};
  return {.culprit = lead};
}

Decoded decode_utf16(std::string_view raw, std::size_t offset) {
  const std::size_t low = raw.front() == '\xFF' ? 0 : 1;  // the place of a unit's low byte
  const auto unit = [&](std::size_t at) {
    return byte_at(raw, at + low) | (byte_at(raw, at + 1 - low) << 8U);
  };
  if (offset + 2 > raw.size()) return {.culprit = byte_at(raw, offset), .is_cut_off = true};
  const unsigned first = unit(offset);
  if ((first & 0xFC00) == 0xDC00) return {.culprit = first};
  if ((first & 0xFC00) != 0xD800) return {.code_point = first, .width = 2};
  if (offset + 4 > raw.size()) return {.culprit = first, .is_cut_off = true};
  const unsigned second = unit(offset + 2);
  if ((second & 0xFC00) != 0xDC00) return {.culprit = second};
  return {.code_point = 0x10000 + ((first & 0x3FF) << 10U) + (second & 0x3FF), .width = 4};
}

std::optional<Unreadable> refusal_of(const Decoded& next, std::size_t offset) {
  if (next.width == 0)
    return Unreadable{Unreadable::Reason::encoding, offset, next.culprit, next.is_cut_off};
  if (is_allowed(next.code_point)) return std::nullopt;
  return Unreadable{Unreadable::Reason::control_character, offset, next.code_point, false};
}

}  // namespace

SourceText::SourceText(std::string_view raw) {
  const bool is_utf16 = has_utf16_mark(raw);
  const std::size_t mark = is_utf16 ? 2 : raw.starts_with(byte_order_mark) ? 3 : 0;
  std::size_t at = mark;
  while ((at = is_utf16 ? at : end_of_plain_bytes(raw, at)) < raw.size()) {
    const Decoded next = is_utf16 ? decode_utf16(raw, at) : decode_utf8(raw, at);
    unreadable_ = refusal_of(next, at);
    if (unreadable_) break;
    ascii_ &= next.code_point < 0x80;
    inner_byte_order_mark_ |= next.code_point == 0xFEFF;
    if (is_utf16) append_utf8(converted_, next.code_point);
    at += next.width;
  }
  text_ = is_utf16 ? std::string_view(converted_.data(), converted_.size())
                   : raw.substr(mark, at - mark);
}

std::optional<std::string> decode_marked(std::string_view bytes) {
  if (bytes.starts_with(byte_order_mark)) return std::string(bytes.substr(byte_order_mark.size()));
  if (!has_utf16_mark(bytes)) return std::nullopt;
  std::string text;
  for (std::size_t at = 2; at < bytes.size();) {
    const Decoded next = decode_utf16(bytes, at);
    if (next.width == 0)
      text += '\xFF';
    else
      append_utf8(text, next.code_point);
    at += std::max<std::size_t>(next.width, 2);
  }
  return text;
}

std::string encoded_like(std::string_view original, std::string_view text) {
  if (!has_utf16_mark(original)) return std::string(byte_order_mark).append(text);
  const unsigned first_shift = original.front() == '\xFF' ? 0 : 8;
  std::string bytes(original.substr(0, 2));
  const auto append_unit = [&](char32_t unit) {
    bytes += static_cast<char>(unit >> first_shift & 0xFFU);
    bytes += static_cast<char>(unit >> (8 - first_shift) & 0xFFU);
  };
  while (!text.empty()) {
    const CodePoint next = first_code_point(text);
    text.remove_prefix(next.length);
    // RFC 2781: a code point above U+FFFF is encoded as two surrogates with ten bits each.
    if (next.value > 0xFFFF) append_unit(0xD800 | (next.value - 0x10000) >> 10U);
    append_unit(next.value > 0xFFFF ? 0xDC00 | (next.value & 0x3FFU) : next.value);
  }
  return bytes;
}

}  // namespace tempo_admission::yaml
