#include "yaml/reading/dialect.hpp"

#include <algorithm>
#include <array>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/byte_set.hpp"
#include "tempo_admission/base/utf8.hpp"

namespace tempo_admission::yaml {
namespace {

constexpr std::string_view blanks = " \t";
constexpr std::string_view hidden_byte_order_mark = "\xEF\xBB\xBE";  // U+FEFE, which is unassigned

// How many bytes go-yaml looks ahead for the next comment line.
constexpr std::size_t comment_lookahead = 512;

bool ends_line(char c) {
  return c == '\n' || c == '\r';
}

std::size_t end_of_line(std::string_view text, std::size_t at) {
  while (at < text.size() && width_of_break(text, at) == 0) ++at;
  return at;
}

// Where the "#" is that go-yaml sees from the end of a comment, having skipped any blank lines,
// tabs among them; npos if it sees something else, or nothing near enough. Only CR and LF end a
// line for it.
std::size_t next_comment(std::string_view text, std::size_t line_end) {
  if (line_end >= text.size() || !ends_line(text[line_end])) return std::string_view::npos;
  const std::size_t next = text.find_first_not_of(" \t\r\n", line_end);
  const bool is_seen = next != std::string_view::npos && next - line_end < comment_lookahead;
  return is_seen && text[next] == '#' ? next : std::string_view::npos;
}

// The "#" after which go-yaml looks for more comments and that is the last one before `offset`, all
// of it after the last token; npos if none.
std::size_t last_comment(std::string_view text, const ReaderFault& fault) {
  std::size_t found = std::string_view::npos;
  const std::size_t before = fault.token_end;
  bool is_own_line = fault.has_no_comment || before == 0 || ends_line(text[before - 1]);
  for (std::size_t line = fault.token_end; line < fault.offset;) {
    const std::size_t end = end_of_line(text, line);
    const std::size_t start = text.find_first_not_of(blanks, line);
    if (is_own_line && start < std::min(end, fault.offset) && text[start] == '#') found = start;
    is_own_line = true;
    line = end < text.size() ? end + width_of_break(text, end) : end;
  }
  return found;
}

// go-yaml reads a comment on the line of a token with the token, and comments on lines of their own
// one after the other, with all that is blank between them.
std::optional<Repair> repair_tab(std::string_view text, const ReaderFault& fault) {
  const std::string_view since_token = text.substr(fault.token_end, fault.offset - fault.token_end);
  std::size_t end = text.find_first_not_of(blanks, fault.offset);
  if (!fault.has_no_comment && since_token.find_first_not_of(blanks) == std::string_view::npos) {
    const bool is_comment = end != std::string_view::npos && text[end] == '#' &&
                            end - fault.token_end < comment_lookahead;
    if (!is_comment) return std::nullopt;
  } else {
    const std::size_t comment = last_comment(text, fault);
    if (comment == std::string_view::npos) return std::nullopt;
    end = next_comment(text, end_of_line(text, comment));
    if (end == std::string_view::npos || end < fault.offset) return std::nullopt;
    for (std::size_t next = end; next != std::string_view::npos;) {
      end = next;
      next = next_comment(text, end_of_line(text, next));
    }
  }
  return Repair{.with = Repair::With::space, .offset = fault.offset, .length = end - fault.offset};
}

// Apart from those that end a tag in a flow collection.
bool is_tag_character(char c) {
  static constexpr ByteSet signs("_-;/?:@&=+$.!~*'()%");
  return signs.contains(c) || is_letter_or_digit(c);
}

// `from` and `to` must have the same length.
void replace_all(std::string& text, std::size_t start, std::string_view from, std::string_view to) {
  for (auto at = text.find(from, start); at != std::string::npos; at = text.find(from, at)) {
    text.replace(at, to.size(), to);
  }
}

bool is_flow_indicator_of_tags(char c) {
  return c == ',' || c == '[' || c == ']';
}

// go-yaml ends a tag before other characters than libyaml.
std::optional<Repair> repair_end_of_tag(std::string_view text, std::size_t offset) {
  const bool is_verbatim = offset > 0 && text[offset - 1] == '>';
  if (is_verbatim || !is_flow_indicator_of_tags(text[offset])) return std::nullopt;
  return Repair{.with = Repair::With::semicolon, .offset = offset};
}

// The start of the first line that is not blank, a comment or the first "---"; sets `is_marked` for
// that.
std::size_t first_line_of_text(std::string_view text, bool& is_marked) {
  std::size_t at = text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0;
  while (at < text.size()) {
    const std::size_t end = end_of_line(text, at);
    const std::string_view line = text.substr(at, end - at);
    const bool marks = line.starts_with("---") && !is_marked;
    const std::size_t first = line.find_first_not_of(blanks, marks ? 3 : 0);
    if (first != std::string_view::npos && line[first] != '#') return at;
    is_marked = is_marked || marks;
    at = end < text.size() ? end + width_of_break(text, end) : end;
  }
  return at;
}

// True where go-yaml sees nothing more on the line, or the ":" after a key.
bool is_complete(std::string_view text, std::size_t next) {
  if (next >= text.size() || width_of_break(text, next) > 0 || text[next] == '#') return true;
  if (text[next] != ':') return false;
  const std::size_t after = next + 1;
  return after == text.size() || text.find_first_of(blanks, after) == after ||
         width_of_break(text, after) > 0;
}

}  // namespace

std::size_t width_of_break(std::string_view text, std::size_t at) {
  if (at >= text.size()) return 0;
  if (ends_line(text[at])) return 1;
  if (text.substr(at, 2) == "\xC2\x85") return 2;
  const auto character = text.substr(at, 3);
  return character == "\xE2\x80\xA8" || character == "\xE2\x80\xA9" ? 3 : 0;
}

std::size_t end_of_comments(std::string_view text, std::size_t at, bool is_after_token) {
  const std::size_t start = text.find_first_not_of(blanks, at);
  const bool is_comment = start < text.size() && text[start] == '#';
  std::size_t end = end_of_line(text, at);
  if (is_after_token || !is_comment) return end;
  for (auto next = next_comment(text, end); next != std::string_view::npos;
       next = next_comment(text, end))
    end = end_of_line(text, next);
  return end;
}

std::optional<char> find_placeholder(std::string_view text) {
  constexpr std::string_view candidates =
      "^~$;<=()/+ABCDEFGHIJKLMNOPQRSTUVWXYZ_abcdefghijklmnopqrstuvwxyz0123456789";
  std::array<bool, 256> used{};
  for (const char c : text) used[static_cast<unsigned char>(c)] = true;
  const auto* unused = std::find_if(candidates.begin(), candidates.end(),
                                    [&](char c) { return !used[static_cast<unsigned char>(c)]; });
  if (unused == candidates.end()) return std::nullopt;
  return *unused;
}

std::optional<Repair> repair_for(const ReaderFault& fault, std::string_view text, Dialect dialect) {
  if (fault.offset >= text.size()) return std::nullopt;
  const auto rest = text.substr(fault.offset);
  if (fault.problem == "found unexpected ':'" ||
      (fault.problem == unknown_escape && rest.starts_with("\\'")))
    return Repair{.with = Repair::With::placeholder, .offset = fault.offset};
  if (fault.problem == space_expected || fault.problem == "did not find expected tag URI")
    return repair_end_of_tag(text, fault.offset);
  if (fault.problem == "found character that cannot start any token" && rest.starts_with('\t') &&
      dialect == Dialect::go_yaml_v3)
    return repair_tab(text, fault);
  return std::nullopt;
}

std::optional<Repair> repair_for_tag(std::string_view text, std::size_t start) {
  if (text.substr(start, 2) == "!<") return std::nullopt;
  std::size_t end = start;
  while (end < text.size() && is_tag_character(text[end])) ++end;
  if (end == text.size() || !is_flow_indicator_of_tags(text[end])) return std::nullopt;
  return Repair{.with = Repair::With::semicolon, .offset = end};
}

std::optional<LoneRoot> lone_root(std::string_view text) {
  LoneRoot root;
  const std::size_t line = first_line_of_text(text, root.is_marked);
  root.begin = std::min(text.find_first_not_of(' ', line), text.size());
  if (text.substr(root.begin, 1) != "{") return std::nullopt;
  const std::size_t close = text.find_first_not_of(blanks, root.begin + 1);
  if (close >= text.size() || text[close] != '}') return std::nullopt;
  if (is_complete(text, text.find_first_not_of(blanks, close + 1))) return std::nullopt;
  root.length = close + 1 - root.begin;
  return root;
}

std::string without_placeholders(std::string_view value, char placeholder) {
  std::string meant;
  meant.reserve(value.size());
  for (std::size_t i = 0; i < value.size(); ++i) {
    if (value[i] != placeholder) {
      meant.push_back(value[i]);
    } else if (value.substr(i + 1, 1) != "'") {
      meant.push_back(':');
    }
  }
  return meant;
}

void hide_byte_order_marks(std::string& text) {
  const std::size_t start = text.starts_with(byte_order_mark) ? byte_order_mark.size() : 0;
  replace_all(text, start, byte_order_mark, hidden_byte_order_mark);
}

void show_byte_order_marks(std::string& text, std::size_t start) {
  replace_all(text, start, hidden_byte_order_mark, byte_order_mark);
}

std::optional<std::size_t> escaped_slash(std::string_view double_quoted) {
  for (auto at = double_quoted.find('\\'); at != std::string_view::npos;
       at = double_quoted.find('\\', at + 2)) {
    if (double_quoted.substr(at + 1, 1) == "/") return at;
  }
  return std::nullopt;
}

std::optional<std::size_t> comma_after_verbatim_tag(std::string_view text, std::size_t start) {
  if (text.substr(start, 2) != "!<") return std::nullopt;
  const auto end = text.find('>', start);
  if (end == std::string_view::npos || text.substr(end + 1, 1) != ",") return std::nullopt;
  return end + 1;
}

bool is_version_go_yaml_reads(std::string_view directive, int minor) {
  if (minor != 1) return false;
  constexpr std::size_t max_number = 2;
  constexpr std::string_view digits = "0123456789";
  std::size_t at = directive.find_first_of(digits);
  while (at != std::string_view::npos) {
    const std::size_t end = directive.find_first_not_of(digits, at);
    if (end == std::string_view::npos || directive[end] != '.') return end - at <= max_number;
    if (end - at > max_number) return false;
    at = end + 1;
  }
  return true;
}

}  // namespace tempo_admission::yaml
