#include "tempo_admission/yaml/written_value.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "yaml/go/go_string.hpp"
#include "yaml/go/resolve.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr int best_indent = 2;
constexpr int best_width = 80;
constexpr std::size_t max_simple_key = 128;

bool has_break(std::string_view text) {
  for (std::size_t i = 0; i < text.size(); ++i)
    if (is_break(text, i)) return true;
  return false;
}

// "12:30:45": a number in base 60 for YAML 1.1, which go-yaml quotes for the sake of others.
bool is_base_60(std::string_view text) {
  if (text.starts_with('+') || text.starts_with('-')) text.remove_prefix(1);
  if (text.empty() || !is_digit(text.front())) return false;
  text.remove_prefix(std::min(text.find_first_not_of("0123456789_"), text.size()));
  if (!text.starts_with(':')) return false;
  while (text.starts_with(':')) {
    text.remove_prefix(1);
    const auto digits = std::min(text.find_first_not_of("0123456789"), text.size());
    if (digits == 0 || digits > 2 || (digits == 2 && text.front() > '5')) return false;
    text.remove_prefix(digits);
  }
  if (text.starts_with('.')) text.remove_prefix(1);
  return text.find_first_not_of("0123456789_") == std::string_view::npos;
}

// Whether the string is read as one without quotes.
bool can_be_plain(std::string_view text) {
  const auto read = resolve_scalar({.tag = {}, .text = text}, Dialect::go_yaml_v2);
  return read && std::holds_alternative<std::string>(*read) && !is_base_60(text);
}

ScalarStyle style_of(std::string_view text) {
  if (text.find('\n') != std::string_view::npos) {
    const bool is_literal =
        is_written_as_literal(text) && text.find('\t') == std::string_view::npos;
    return is_literal ? ScalarStyle::literal : ScalarStyle::double_quoted;
  }
  return can_be_plain(text) ? go_written_style(text) : ScalarStyle::double_quoted;
}

// The length of the line break that the text ends with, 0 if it ends with none.
std::size_t break_at_end(std::string_view text) {
  if (text.ends_with('\n')) return 1;
  return text.ends_with("\xE2\x80\xA8") || text.ends_with("\xE2\x80\xA9") ? 3 : 0;
}

// "|", "|-", "|2+", ...
std::string literal_header(std::string_view text) {
  std::string header = "|";
  if (text.front() == ' ' || is_break(text, 0)) header += '2';
  const auto last = break_at_end(text);
  if (last == 0) return header + '-';
  text.remove_suffix(last);
  return text.empty() || break_at_end(text) > 0 ? header + '+' : header;
}

// A single space inside of the text, which can become a line break.
bool can_be_break(std::string_view text, std::size_t at, char before) {
  const bool is_inside = at > 0 && at + 1 < text.size();
  return text[at] == ' ' && before != ' ' && is_inside && text[at + 1] != ' ';
}

// yaml_emitter_t, as far as blocks need it. `is_line_start_` is its "indention": nothing but
// indentation and indicators of blocks is on this line.
class Emitter {
 public:
  WrittenValue write(const Value& value) {
    write_node(value, Parent::other);
    start_line();
    const LineIndex lines(text_);
    WrittenValue written;
    for (const auto& [offset, source, number] : starts_)
      written.starts.push_back({lines.position(offset), source, number});
    written.text = std::move(text_);
    return written;
  }

 private:
  enum class Parent : std::uint8_t { mapping, other };
  enum class Wrapping : std::uint8_t { allowed, forbidden };
  struct Start {
    std::size_t offset = 0;
    Node source;
    std::uint32_t text = 0;
  };

  void write_node(const Value& value, Parent parent);
  void write_list(const Value& list, Parent parent);
  void write_mapping(const Value& mapping);
  void write_string(std::string_view text, ScalarStyle style, Wrapping wrapping);
  void write_plain(std::string_view text, Wrapping wrapping);
  void write_single_quoted(std::string_view text, Wrapping wrapping);
  void write_double_quoted(std::string_view text, Wrapping wrapping);
  void write_literal(std::string_view text);

  // The next token is where this starts.
  void expect(const Node& source, std::uint32_t text) { next_ = {0, source, text}; }
  void begin_token();
  void put_indicator(std::string_view indicator);
  void put_block_indicator(char indicator);
  void start_line();
  void put(char c) {
    text_ += c;
    ++column_;
  }
  void end_line() {
    text_ += '\n';
    column_ = 0;
  }
  std::size_t put_character(std::string_view text, std::size_t at);
  [[nodiscard]] bool is_full(Wrapping wrapping) const {
    return wrapping == Wrapping::allowed && column_ > best_width;
  }
  void indent() { indent_ = indent_ < 0 ? 0 : indent_ + best_indent; }

  std::string text_;
  std::vector<Start> starts_;
  Start next_;
  int indent_ = -1;
  int column_ = 0;
  bool is_after_space_ = true;
  bool is_line_start_ = true;
};

void Emitter::begin_token() {
  if (!is_after_space_) put(' ');
  if (next_.source) starts_.push_back({text_.size(), next_.source, next_.text});
  next_ = {};
}

// After it, a block has to start on a new line.
void Emitter::put_indicator(std::string_view indicator) {
  for (const char c : indicator) put(c);
  is_after_space_ = false;
  is_line_start_ = false;
}

void Emitter::put_block_indicator(char indicator) {
  begin_token();
  put(indicator);
  is_after_space_ = false;
}

void Emitter::start_line() {
  const int indent = std::max(indent_, 0);
  const bool is_used = column_ > indent || (column_ == indent && !is_after_space_);
  if (!is_line_start_ || is_used) end_line();
  while (column_ < indent) put(' ');
  is_after_space_ = true;
  is_line_start_ = true;
}

// Returns its length.
std::size_t Emitter::put_character(std::string_view text, std::size_t at) {
  const auto length = first_code_point(text.substr(at)).length;
  text_ += text.substr(at, length);
  column_ = is_break(text, at) ? 0 : column_ + 1;
  return length;
}

void Emitter::write_node(const Value& value, Parent parent) {
  expect(value.source, value.text);
  const int outer = indent_;
  if (value.kind == NodeKind::scalar) {
    const auto* text = std::get_if<std::string>(&value.scalar);
    if (text != nullptr) return write_string(*text, style_of(*text), Wrapping::allowed);
    return write_string(go_plain_text(value.scalar), ScalarStyle::plain, Wrapping::allowed);
  }
  const bool is_list = value.kind == NodeKind::sequence;
  if (value.items.empty() && value.members.empty()) {
    begin_token();
    return put_indicator(is_list ? "[]" : "{}");
  }
  if (is_list)
    write_list(value, parent);
  else
    write_mapping(value);
  indent_ = outer;
}

void Emitter::write_list(const Value& list, Parent parent) {
  const bool is_below_its_key = parent == Parent::mapping && !is_line_start_;
  if (!is_below_its_key) indent();
  for (const Value& item : list.items) {
    start_line();
    put_block_indicator('-');
    write_node(item, Parent::other);
  }
}

void Emitter::write_mapping(const Value& mapping) {
  std::vector<std::pair<std::u32string, const Member*>> sorted;
  for (const Member& member : mapping.members)
    sorted.emplace_back(code_points_of(member.key), &member);
  std::ranges::stable_sort(
      sorted, [](const auto& a, const auto& b) { return is_key_before(a.first, b.first); });
  indent();
  for (const auto& [points, member] : sorted) {
    start_line();
    const bool is_simple = member->key.size() <= max_simple_key && !has_break(member->key);
    if (!is_simple) put_block_indicator('?');
    expect(member->written, member->value.text);
    write_string(member->key, style_of(member->key),
                 is_simple ? Wrapping::forbidden : Wrapping::allowed);
    if (is_simple) {
      put_indicator(":");
    } else {
      start_line();
      put_block_indicator(':');
    }
    write_node(member->value, Parent::mapping);
  }
}

void Emitter::write_string(std::string_view text, ScalarStyle style, Wrapping wrapping) {
  const int outer = indent_;
  indent_ = std::max(indent_, 0) + best_indent;
  begin_token();
  if (style == ScalarStyle::literal)
    write_literal(text);
  else if (style == ScalarStyle::plain)
    write_plain(text, wrapping);
  else if (style == ScalarStyle::single_quoted)
    write_single_quoted(text, wrapping);
  else
    write_double_quoted(text, wrapping);
  indent_ = outer;
}

void Emitter::write_plain(std::string_view text, Wrapping wrapping) {
  char before = '\0';
  for (std::size_t i = 0; i < text.size();) {
    const bool is_wrapped = is_full(wrapping) && can_be_break(text, i, before);
    before = text[i];
    if (is_wrapped) start_line();
    i += is_wrapped ? 1 : put_character(text, i);
    is_line_start_ = false;
  }
  is_after_space_ = false;
  is_line_start_ = false;
}

// The only line breaks in such a string are those that YAML knows beside LF.
void Emitter::write_single_quoted(std::string_view text, Wrapping wrapping) {
  put_indicator("'");
  char before = '\0';
  bool is_after_break = false;
  for (std::size_t i = 0; i < text.size();) {
    const bool is_wrapped = is_full(wrapping) && can_be_break(text, i, before);
    before = text[i];
    if (is_wrapped) {
      start_line();
      ++i;
      continue;
    }
    const bool is_line_end = is_break(text, i);
    if (is_after_break && !is_line_end && before != ' ') start_line();
    if (before == '\'') put('\'');
    i += put_character(text, i);
    if (before == ' ') continue;
    is_after_break = is_line_end;
    is_line_start_ = is_line_end;
  }
  put_indicator("'");
}

void Emitter::write_double_quoted(std::string_view text, Wrapping wrapping) {
  put_indicator("\"");
  char before = '\0';
  for (std::size_t i = 0; i < text.size();) {
    const bool is_inside = i > 0 && i + 1 < text.size();
    const bool can_end_line = text[i] == ' ' && before != ' ' && is_inside;
    before = text[i];
    if (can_end_line && is_full(wrapping)) {
      start_line();
      if (text[i + 1] == ' ') put('\\');
      ++i;
      continue;
    }
    std::string written;
    i += append_double_quoted(text, i, written);
    text_ += written;
    column_ += written.starts_with('\\') ? static_cast<int>(written.size()) : 1;
  }
  put_indicator("\"");
}

void Emitter::write_literal(std::string_view text) {
  put_indicator(literal_header(text));
  end_line();
  is_after_space_ = true;
  is_line_start_ = true;
  bool is_after_break = true;
  for (std::size_t i = 0; i < text.size();) {
    const bool is_line_end = is_break(text, i);
    if (is_after_break && !is_line_end) start_line();
    i += put_character(text, i);
    is_after_break = is_line_end;
    is_line_start_ = is_line_end;
  }
}

}  // namespace

WrittenValue write_as_go(const Value& value) {
  return Emitter().write(value);
}

}  // namespace tempo_admission::yaml
