#include "check/place/excerpt.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/utf8.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::check {
namespace {

bool may_show(const policy::Finding& finding) {
  return !tempo::has_credential_word(finding.what.code, tempo::WordUse::in_finding) &&
         !tempo::has_credential_word(finding.what.path, tempo::WordUse::in_finding);
}

// An alias, the start of a block of text or of a document.
bool is_mark(std::string_view token) {
  return token.front() == '*' || token == "---" ||
         ((token.front() == '|' || token.front() == '>') && token.size() <= 3);
}

// "${NAME}" or "${NAME/pattern}", but none that has a default or a replacement, which are values.
bool is_reference_without_value(std::string_view value) {
  return value.starts_with("${") && value.find('}') == value.size() - 1 &&
         value.find_first_of(":=-+?") == std::string_view::npos &&
         std::ranges::count(value, '/') < 2;
}

// The statuses, scopes and back ends of declared tenants. The scope "admin" is left out, because it
// is also a common password.
bool is_declaration_keyword(std::string_view value) {
  return is_one_of(value,
                   {"active", "inactive", "traces:read", "traces:write", "gateway", "admin-api"});
}

bool is_public(std::string_view value) {
  return tempo::is_plain_value(value) || parse_rfc3339(value) || tempo::is_tempo_word(value) ||
         is_declaration_keyword(value) || is_reference_without_value(value);
}

// The line without the values that the message does not repeat either. The columns of what is left
// stay the same.
std::string without_values(std::string_view line, const std::vector<std::string>& quoted_values) {
  std::string shown;
  std::size_t copied = 0;
  LineReader reader(line);
  for (LineReader::Token token; reader.next(token);) {
    const auto text = line.substr(token.begin, token.end - token.begin);
    const auto value = without_quotes(text);
    // The path of a URL that is a credential has digits or capitals.
    const bool is_directory = line.substr(0, token.begin + 1).ends_with("path: /") &&
                              text.find_first_not_of("abcdefghijklmnopqrstuvwxyz/-_.") == text.npos;
    const bool is_shown = token.is_key || is_mark(text) || is_directory || is_public(value) ||
                          is_one_of(value, quoted_values);
    if (is_shown && !token.is_continued) continue;
    shown += line.substr(copied, token.begin - copied);
    copied = token.end;
    shown += copied == line.size() ? "<redacted>" : std::string(code_points_in(text), '*');
  }
  return shown + std::string(line.substr(copied));
}

}  // namespace

Shown Excerpts::shown(std::uint32_t line) {
  if (line < first_line_) return Shown::nothing;
  // No value goes on past "---", so the documents before it are skipped: a file may have thousands.
  auto start = line;
  const auto is_read = [&] { return start >= start_ && start - start_ < shown_.size(); };
  while (start > first_line_ && !is_read() && lines_.line(start) != "---") --start;
  if (!is_read()) {
    start_ = start;
    shown_.clear();
    reader_ = ShownLines();
  }
  while (shown_.size() <= line - start_) {
    const bool is_text = reader_.is_in_quotes();
    const auto shown =
        reader_.next(lines_.line(start_ + static_cast<std::uint32_t>(shown_.size())));
    shown_.push_back(is_text ? Shown::nothing : shown);
  }
  return shown_[line - start_];
}

Excerpt Excerpts::of(std::uint32_t line, const policy::Finding& finding) {
  constexpr std::size_t long_line = 500;
  if (!may_show(finding)) return {};
  if (line != line_) {
    line_ = line;
    text_ = lines_.line(line);
    may_show_ = shown(line) != Shown::nothing;
    shared_ =
        may_show_ && text_.size() > long_line ? Excerpt(without_values(text_, {})) : Excerpt();
  }
  if (!may_show_ || text_.size() > long_line) return shared_;
  return Excerpt(without_values(text_, finding.what.quoted_values));
}

}  // namespace tempo_admission::check
