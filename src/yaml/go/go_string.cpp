#include "tempo_admission/yaml/scalar.hpp"

#include <charconv>

#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "yaml/go/go_string.hpp"

namespace tempo_admission::yaml {
namespace {

unsigned byte_or_zero(std::string_view text, std::size_t offset) {
  return offset < text.size() ? static_cast<unsigned char>(text[offset]) : 0;
}

bool is_unicode_break(std::string_view text, std::size_t offset) {
  const std::string_view character = text.substr(offset, 3);
  return character == "\xE2\x80\xA8" || character == "\xE2\x80\xA9";
}

// True for what v3's emitter escapes: controls, byte order marks, everything beyond U+FFFF.
bool is_escaped(std::string_view text, std::size_t offset) {
  const unsigned lead = byte_or_zero(text, offset);
  if (lead < 0x80) return (lead < 0x20 && lead != '\n' && lead != '\t') || lead == 0x7F;
  if (lead == 0xC2) return byte_or_zero(text, offset + 1) < 0xA0;
  if (lead != 0xEF) return lead >= 0xF0;
  const std::string_view character = text.substr(offset, 3);
  return character == byte_order_mark || character == "\xEF\xBF\xBE" || character == "\xEF\xBF\xBF";
}

bool continues_character(char c) {
  return (static_cast<unsigned char>(c) & 0xC0U) == 0x80U;
}

// True for what a plain scalar in block style cannot have at this place.
bool is_indicator(std::string_view text, std::size_t offset) {
  constexpr std::string_view first_only = ",[]{}&*!|>'\"%@`";
  const char c = text[offset];
  const bool is_last = offset + 1 >= text.size() || is_space_or_tab(text[offset + 1]);
  if (c == ':') return is_last;
  if (c == '#')
    return offset == 0 || is_space_or_tab(text[offset - 1]) || text[offset - 1] == '\n' ||
           (offset >= 3 && is_unicode_break(text, offset - 3));
  if (offset > 0) return false;
  return ((c == '?' || c == '-') && is_last) || first_only.find(c) != std::string_view::npos;
}

// In a string without LF: a tab, what is always escaped, and a line break next to a space.
bool must_be_escaped(std::string_view text, std::size_t at) {
  if (text[at] == '\t' || is_escaped(text, at)) return true;
  return is_unicode_break(text, at) &&
         (text.substr(0, at).ends_with(' ') || byte_or_zero(text, at + 3) == ' ');
}

// What yaml_emitter_analyze_scalar() allows for a string of one line.
ScalarStyle style_of_line(std::string_view text) {
  bool is_plain = !text.starts_with("---") && !text.starts_with("...") && text.front() != ' ' &&
                  text.back() != ' ';
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (continues_character(text[i])) continue;
    if (must_be_escaped(text, i)) return ScalarStyle::double_quoted;
    if (is_indicator(text, i) || is_break(text, i)) is_plain = false;
  }
  return is_plain ? ScalarStyle::plain : ScalarStyle::single_quoted;
}

// The characters that have an escape of one letter, and their letters.
constexpr std::u32string_view shortly_escaped(U"\0\a\b\t\n\v\f\r\x1B\"\\\x85\xA0\u2028\u2029", 15);
constexpr std::string_view escape_letters = "0abtnvfre\"\\N_LP";

void append_escape(char32_t c, std::string& out) {
  out += '\\';
  if (const auto at = shortly_escaped.find(c); at != shortly_escaped.npos)
    return out.push_back(escape_letters[at]);
  const unsigned digits = c <= 0xFF ? 2 : c <= 0xFFFF ? 4 : 8;
  out += c <= 0xFF ? 'x' : c <= 0xFFFF ? 'u' : 'U';
  for (unsigned i = digits; i-- > 0;) out += "0123456789ABCDEF"[(c >> (4 * i)) & 0xFU];
}

std::size_t hexadecimal_digits(char letter) {
  return letter == 'x' ? 2 : letter == 'u' ? 4 : letter == 'U' ? 8 : 0;
}

std::optional<char32_t> take_hexadecimal(std::string_view& rest, std::size_t digits) {
  if (digits == 0 || rest.size() < digits) return std::nullopt;
  std::uint32_t value = 0;
  const auto written = rest.substr(0, digits);
  const auto parsed = std::from_chars(written.data(), written.data() + written.size(), value, 16);
  const bool is_character = value <= 0x10FFFF && (value < 0xD800 || value > 0xDFFF);
  if (parsed.ptr != written.data() + written.size() || !is_character) return std::nullopt;
  rest.remove_prefix(digits);
  return value;
}

// The character of an escape that starts after its "\"; consumes it. nullopt if it is invalid.
std::optional<char32_t> take_escape(std::string_view& rest) {
  if (rest.empty()) return std::nullopt;
  const char letter = rest.front();
  rest.remove_prefix(1);
  // v3 knows "\/" as well.
  if (letter == ' ' || letter == '\'') return static_cast<char32_t>(letter);
  if (const auto at = escape_letters.find(letter); at != escape_letters.npos)
    return shortly_escaped[at];
  return take_hexadecimal(rest, hexadecimal_digits(letter));
}

}  // namespace

bool is_break(std::string_view text, std::size_t offset) {
  return text[offset] == '\n' || is_unicode_break(text, offset);
}

bool is_written_as_literal(std::string_view text) {
  if (text.find('\n') == std::string_view::npos || text.back() == ' ') return false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (continues_character(text[i])) continue;
    if (is_escaped(text, i)) return false;
    if (text[i] == ' ' && is_break(text, i + 1)) return false;
  }
  return true;
}

ScalarStyle go_written_style(std::string_view text) {
  if (text.empty()) return ScalarStyle::double_quoted;
  if (text.find('\n') != std::string_view::npos)
    return is_written_as_literal(text) ? ScalarStyle::literal : ScalarStyle::double_quoted;
  return style_of_line(text);
}

std::size_t append_double_quoted(std::string_view text, std::size_t offset, std::string& out) {
  // After a byte order mark everything is escaped.
  const bool is_all_escaped = text.starts_with(byte_order_mark);
  const auto next = first_code_point(text.substr(offset));
  const char c = text[offset];
  if (is_all_escaped || c == '\t' || c == '"' || c == '\\' || is_escaped(text, offset) ||
      is_break(text, offset))
    append_escape(next.value, out);
  else
    out += text.substr(offset, next.length);
  return next.length;
}

std::string go_double_quoted(std::string_view text) {
  std::string written;
  for (std::size_t i = 0; i < text.size();) i += append_double_quoted(text, i, written);
  return written;
}

std::optional<std::string> read_double_quoted(std::string_view written) {
  std::string text;
  while (!written.empty()) {
    const char c = written.front();
    written.remove_prefix(1);
    if (c == '"') return std::nullopt;
    if (c != '\\') {
      text += c;
      continue;
    }
    const auto escaped = take_escape(written);
    if (!escaped) return std::nullopt;
    append_utf8(text, *escaped);
  }
  return text;
}

}  // namespace tempo_admission::yaml
