#include "check/place/shown_lines.hpp"

#include <algorithm>
#include <array>
#include <span>
#include <string>
#include <utility>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/nearest_name.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/yaml/text_origin.hpp"

namespace tempo_admission::check {
namespace {

constexpr std::string_view brackets = "[]{}";
constexpr auto nowhere = std::string_view::npos;

bool is_blank(char c) {
  return c == ' ' || c == '\t' || c == '\r';
}

bool is_blank_at(std::string_view line, std::size_t at) {
  return at >= line.size() || is_blank(line[at]);
}

// The offset of the quote that closes a text; beyond the line if none does.
std::size_t find_closing_quote(std::string_view line, std::size_t at, char quote) {
  for (; at < line.size(); ++at) {
    const bool is_escape = quote == '"' && line[at] == '\\';
    const bool is_doubled = quote == '\'' && line.substr(at, 2) == "''";
    if (is_escape || is_doubled)
      ++at;
    else if (line[at] == quote)
      break;
  }
  return at;
}

// True if a value may end inside of this text before a colon: in braces at a comma ("a,b:"), and at
// what only YAML takes for the end of a line.
bool may_hold_value(std::string_view text) {
  return text.find_first_of(",\r") != text.npos || yaml::has_foreign_line_end(text);
}

bool may_hold_credential(std::string_view line) {
  return tempo::has_credential_word(line, tempo::WordUse::in_line) ||
         tempo::looks_like_secret(line);
}

// A misspelled one, too: `--fix` corrects it, and the value is the same.
bool is_name_of_credential(std::string_view key) {
  return std::ranges::any_of(tempo::credential_words(tempo::WordUse::field),
                             [&](std::string_view name) { return is_one_slip(key, name); });
}

bool may_name_credential(std::string_view name) {
  return tempo::has_credential_word(name, tempo::WordUse::in_line) ||
         tempo::has_credential_word(name, tempo::WordUse::in_variable);
}

// "S3_KEY" as a key, or "S3_KEY=abc".
bool is_variable_of_credential(std::string_view token, bool is_key) {
  const auto name = token.substr(0, token.find('='));
  return (is_key || name != token) && name.find('_') != nowhere &&
         std::ranges::none_of(name, is_lower) && may_name_credential(name);
}

// Its host, path and query may each be a credential.
constexpr std::string_view mark_of_url = "://";

// In a URL, or after the colon of a key whose values nobody knows; npos if the line has neither.
std::size_t start_of_open_values(std::string_view original) {
  if (const auto url = original.find(mark_of_url); url != nowhere) return url;
  const std::string line = lower_case(original);
  for (const auto name : tempo::credential_words(tempo::WordUse::in_parent))
    if (const auto key = line.find(name); key != line.npos)
      if (const auto colon = line.find(':', key); colon != line.npos) return colon + 1;
  return nowhere;
}

// The values are on the lines below.
bool is_opening(std::string_view rest) {
  return rest.find_first_not_of(" \t\r\n{[|>-") == rest.npos;
}

// `data` is the line without its comment; `values` is start_of_open_values() of it.
bool shows_open_value(std::string_view line, std::string_view data, std::size_t values) {
  return line.find(mark_of_url) != nowhere ||
         (values != nowhere && !is_opening(data.substr(values)));
}

// The entries of a mapping are on the lines below, or one word of text.
bool ends_with_key(std::string_view line) {
  const auto last = line.find_last_not_of(" \t\r");
  return last != line.npos && line[last] == ':';
}

// Behind the indentation and the marks of list items.
std::size_t column_of(std::string_view line) {
  std::size_t at = 0;
  while (at < line.size() && (is_blank(line[at]) || (line[at] == '-' && is_blank_at(line, at + 1))))
    ++at;
  return at;
}

bool is_document_mark(std::string_view line) {
  return (line.starts_with("---") || line.starts_with("...")) && is_blank_at(line, 3);
}

std::string_view without_line_break(std::string_view line) {
  if (line.ends_with('\n')) line.remove_suffix(1);
  return line;
}

// "pw" of "&pw hunter2" or "*pw".
std::string_view name_of_anchor(std::string_view token) {
  return token.substr(1, token.find_first_of(" \t") - 1);
}

}  // namespace

bool LineReader::next(Token& token) {
  token.is_continued = skip_marks();
  if (at_ == line_.size()) return false;
  token.begin = at_;
  if (line_[at_] == '#')
    at_ = line_.size();
  else if (line_[at_] == '"' || line_[at_] == '\'')
    skip_quoted();
  else
    skip_plain();
  token.end = at_;
  const bool is_followed = at_ < line_.size() && line_[at_] == ':';
  token.is_key = is_followed && !token.is_continued &&
                 !may_hold_value(line_.substr(token.begin, at_ - token.begin));
  if (is_followed) ++at_;
  return true;
}

bool LineReader::is_mark_at(std::size_t at) const {
  const char c = line_[at];
  return is_blank(c) || c == ',' || brackets.find(c) != brackets.npos ||
         ((c == '-' || c == '?' || c == ':') && is_blank_at(line_, at + 1));
}

// True if these brackets are part of a text: text precedes an opening bracket or follows a
// closing one.
bool LineReader::skip_marks() {
  const auto start = at_;
  while (at_ < line_.size() && is_mark_at(at_)) ++at_;
  if (start == 0 || at_ == start) return false;
  const bool is_opened_in_text =
      line_[start - 1] != ':' && (line_[start] == '[' || line_[start] == '{');
  return is_opened_in_text || line_[at_ - 1] == ']' || line_[at_ - 1] == '}';
}

void LineReader::skip_quoted() {
  at_ = std::min(find_closing_quote(line_, at_ + 1, line_[at_]) + 1, line_.size());
}

void LineReader::skip_plain() {
  while (at_ < line_.size()) {
    if (line_.substr(at_).starts_with("${")) {  // the braces of a reference are no marks
      const auto end = line_.find_first_of("{}[], \t", at_ + 2);
      if (end != nowhere && line_[end] == '}') {
        at_ = end + 1;
        continue;
      }
    }
    const char c = line_[at_];
    const bool ends = brackets.find(c) != brackets.npos ||
                      ((c == ':' || c == ',') && is_blank_at(line_, at_ + 1)) ||
                      (c == '#' && is_blank(line_[at_ - 1]));
    if (ends) break;
    ++at_;
  }
  while (is_blank(line_[at_ - 1])) --at_;
}

std::string_view without_quotes(std::string_view token) {
  const bool is_quoted = token.size() > 1 && (token.front() == '"' || token.front() == '\'');
  return is_quoted ? token.substr(1, token.size() - 2) : token;
}

std::string_view OpenMarks::read(std::string_view line) {
  is_start_ = true;
  fewest_braces_ = braces_;
  for (std::size_t at = 0; at < line.size(); ++at) {
    if (has_quote())
      at = read_quoted(line, at);
    else if (line[at] == '#' && (at == 0 || is_blank(line[at - 1])))
      return line.substr(0, at);
    else if (!is_blank(line[at]))
      at = read_word(line, at);
  }
  return line;
}

std::size_t OpenMarks::read_quoted(std::string_view line, std::size_t at) {
  at = find_closing_quote(line, at, quote_);
  if (at >= line.size()) return at;
  quote_ = '\0';
  is_start_ = line.substr(at + 1).starts_with(':');  // JSON needs no blank behind it
  return is_start_ ? at + 1 : at;
}

std::size_t OpenMarks::read_word(std::string_view line, std::size_t at) {
  const char c = line[at];
  const auto is_one_of = [c](std::string_view marks) { return marks.find(c) != marks.npos; };
  if (is_start_ && is_one_of("&!")) return std::min(line.find_first_of(" \t", at), line.size());
  if (is_start_ && is_one_of("\"'")) {
    quote_ = c;
  } else if ((is_start_ || braces_ > 0) && is_one_of("{[")) {
    ++braces_;
    is_start_ = true;
  } else {
    if (braces_ > 0 && is_one_of("}]")) --braces_;
    fewest_braces_ = std::min(fewest_braces_, braces_);
    is_start_ = is_mark_before_value(line, at);
  }
  return at;
}

bool OpenMarks::is_mark_before_value(std::string_view line, std::size_t at) const {
  const char c = line[at];
  if (c == ',') return braces_ > 0;
  const bool starts_entry = is_start_ && (c == '-' || c == '?');
  return is_blank_at(line, at + 1) && (c == ':' || starts_entry);
}

void ShownLines::Value::begin(const Line& line, std::size_t column) {
  is_open_ = true;
  column_ = column;
  braces_ = line.fewest_braces;
}

void ShownLines::Value::extend(const Line& line) {
  column_ = std::min(column_, line.column);
  braces_ = std::min(braces_, line.fewest_braces);
}

// A quoted text or one in braces may go on at any column, and then does not start with a key.
bool ShownLines::Value::covers(const Line& line) {
  is_open_ = is_open_ && (line.starts_in_quotes || line.braces > braces_ || line.column > column_ ||
                          !line.starts_with_key);
  return is_open_;
}

bool ShownLines::Run::names_credential(std::string_view token, bool is_key) const {
  if (is_variable_of_credential(without_quotes(token), is_key)) return true;
  if (is_key) return is_name_of_credential(without_quotes(token));
  return credentials_ != nullptr && token.starts_with('&') &&
         credentials_->contains(name_of_anchor(token));
}

ShownLines::Line ShownLines::Run::read(std::string_view text) {
  Line line{.column = column_of(text),
            .starts_with_key = true,
            .starts_in_quotes = marks_.has_quote(),
            .braces = marks_.braces()};
  bool is_first = true;
  LineReader reader(text);
  for (LineReader::Token token; reader.next(token); is_first = false) {
    if (is_first) line.starts_with_key = token.is_key;
    const auto word = text.substr(token.begin, token.end - token.begin);
    line.names_credential = line.names_credential || names_credential(word, token.is_key);
  }
  const auto first_word = text.substr(line.column);
  if (awaits_value_ && (first_word.starts_with('{') || first_word.starts_with('[')))
    line.starts_with_key = false;
  line.data = marks_.read(text);
  line.fewest_braces = marks_.fewest_braces();
  awaits_value_ = ends_with_key(line.data);
  return line;
}

Shown ShownLines::Run::next(std::string_view text) {
  if (is_document_mark(text)) *this = Run(credentials_);
  const Line line = read(text);
  const bool is_unknown = unknown_.covers(line);
  const bool is_hidden = credential_.covers(line);
  const auto values = start_of_open_values(line.data);
  if (is_unknown && values != nowhere) unknown_.extend(line);
  if (line.names_credential || may_hold_credential(line.data)) {
    begin_credential(line, is_hidden, is_unknown);
    return Shown::nothing;
  }
  if (is_hidden || (line.data.size() < text.size() && may_hold_credential(text)))
    return Shown::nothing;
  if (is_unknown) return Shown::keys;
  if (values != nowhere) unknown_.begin(line, line.column);
  return shows_open_value(text, line.data, values) ? Shown::keys : Shown::all;
}

void ShownLines::Run::begin_credential(const Line& line, bool is_hidden, bool is_unknown) {
  if (is_hidden) return credential_.extend(line);
  // A tenant or a section may be called "tokens", and have entries like any other.
  const bool is_section = !line.names_credential && ends_with_key(line.data);
  if (is_section && !is_unknown) unknown_.begin(line, line.column);
  credential_.begin(line, is_section ? nowhere : line.column);
}

Shown ShownLines::Run::of_comment_at(std::size_t column) const {
  if (credential_.is_left_of(column)) return Shown::nothing;
  return unknown_.is_left_of(column) ? Shown::keys : Shown::all;
}

Shown ShownLines::next(std::string_view line) {
  line = without_line_break(line);
  const auto start = line.find_first_not_of(" \t\r");
  if (start == line.npos) return Shown::all;
  if (line[start] != '#' || text_.is_in_quotes()) {
    comments_ = Run(credentials_);
    return text_.next(line);
  }
  std::string comment(line);
  for (auto at = start; at < comment.size() && (is_blank(comment[at]) || comment[at] == '#'); ++at)
    comment[at] = ' ';
  return std::max(text_.of_comment_at(start), comments_.next(comment));
}

namespace {

std::vector<bool> read_lines(const std::vector<std::string_view>& lines,
                             const AnchorNames* credentials) {
  ShownLines reader(credentials);
  std::vector<bool> shown;
  shown.reserve(lines.size());
  for (const auto line : lines) shown.push_back(reader.next(line) == Shown::all);
  return shown;
}

// Of aliases in lines that are not shown: "pw" of "password: *pw".
AnchorNames anchors_used_in_hidden(const std::vector<std::string_view>& lines,
                                   const std::vector<bool>& shown) {
  AnchorNames names;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (shown[i]) continue;
    const auto line = without_line_break(lines[i]);
    LineReader reader(line);
    for (LineReader::Token token; reader.next(token);)
      if (line[token.begin] == '*')
        names.insert(name_of_anchor(line.substr(token.begin, token.end - token.begin)));
  }
  return names;
}

// "kind: Secret", in whatever style.
bool is_kind_of_secret(std::string_view line) {
  LineReader reader(line);
  LineReader::Token token;
  const auto next_is = [&](std::string_view word) {
    return reader.next(token) &&
           without_quotes(line.substr(token.begin, token.end - token.begin)) == word;
  };
  return next_is("kind") && next_is("Secret");
}

// Hides the mapping that has this line: any of its other values may be a credential. Returns the
// first line below it.
std::size_t hide_siblings(const std::vector<std::string_view>& lines, std::size_t kind,
                          std::vector<bool>& shown) {
  const auto column = column_of(lines[kind]);
  const auto is_outside = [&](std::size_t i) {
    const auto line = without_line_break(lines[i]);
    const auto start = column_of(line);
    return is_document_mark(line) || (start < column && start < line.size() && line[start] != '#');
  };
  const auto starts_item = [&](std::size_t i) {
    const auto indentation = lines[i].substr(0, column);
    return column_of(lines[i]) == column && indentation.find('-') != indentation.npos;
  };
  for (auto i = kind; i > 0 && !starts_item(i) && !is_outside(i - 1); --i) shown[i - 1] = false;
  auto below = kind + 1;
  for (; below < lines.size() && !is_outside(below) && !starts_item(below); ++below)
    shown[below] = false;
  return below;
}

// In a list of names and values, hides each `value` whose `name` is that of a credential, in
// whatever order they are written.
class NamedValues {
 public:
  explicit NamedValues(std::vector<bool>& shown) : shown_(shown) {}

  void read(std::string_view line, std::size_t number) {
    const auto column = line.find_first_not_of(" \t\r\n#-{");
    if (column == nowhere && line.find('{') == nowhere) return;
    const auto opening = line.substr(0, column).find_first_of("-{");
    while (!open_.empty() && open_.back().column > std::min(column, opening)) open_.pop_back();
    if (column == nowhere) return;
    if (open_.empty() || open_.back().column < column) open_.push_back({column});
    read_entry(without_line_break(line).substr(column), open_.back());
    for (Mapping& mapping : open_) add_line(number, mapping);
    if (open_.size() > max_depth) open_.erase(open_.begin());
  }

 private:
  static constexpr std::size_t max_depth = 16;  // bounds the work for a line
  struct Mapping {
    std::size_t column = 0;
    bool has_credential = false;
    bool is_in_value = false;
    std::vector<std::size_t> value_lines = {};
  };

  void add_line(std::size_t number, Mapping& mapping) {
    if (mapping.is_in_value) mapping.value_lines.push_back(number);
    if (!mapping.has_credential) return;
    for (const std::size_t hidden : std::exchange(mapping.value_lines, {})) shown_[hidden] = false;
  }

  static void read_entry(std::string_view entry, Mapping& mapping) {
    mapping.is_in_value = false;
    std::string_view key;
    LineReader reader(entry);
    for (LineReader::Token token; reader.next(token);) {
      const auto word = without_quotes(entry.substr(token.begin, token.end - token.begin));
      if ((key == "name" || key == "key") && may_name_credential(word))
        mapping.has_credential = true;
      key = token.is_key ? word : std::string_view();
      if (key == "value" || key == "values") mapping.is_in_value = true;
    }
  }

  std::vector<bool>& shown_;
  std::vector<Mapping> open_;
};

}  // namespace

std::vector<bool> lines_to_show(const std::vector<std::string_view>& lines) {
  auto shown = read_lines(lines, nullptr);
  if (const auto anchors = anchors_used_in_hidden(lines, shown); !anchors.empty())
    shown = read_lines(lines, &anchors);
  for (std::size_t i = 0; i < lines.size();)
    i = !shown[i] && is_kind_of_secret(lines[i]) ? hide_siblings(lines, i, shown) : i + 1;
  NamedValues text(shown);
  NamedValues comments(shown);
  for (std::size_t i = 0; i < lines.size(); ++i)
    (lines[i].substr(column_of(lines[i])).starts_with('#') ? comments : text).read(lines[i], i);
  return shown;
}

}  // namespace tempo_admission::check
