// Escapes user-supplied text for Markdown.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "tempo_admission/base/clean_text.hpp"

namespace tempo_admission::app {

// Returns whether the character at `at` would turn the line into a list item or a horizontal rule,
// as in "1. x", "- x" and "---".
[[nodiscard]] inline bool is_list_marker_at(std::string_view line, std::size_t at) {
  if (line[at] == '-' || line[at] == '+') return at == line.find_first_not_of(' ');
  const bool ends_word = at + 1 == line.size() || line[at + 1] == ' ';
  return at > 0 && (line[at] == '.' || line[at] == ')') && ends_word &&
         at == line.find_first_not_of(" 0123456789");
}

// Returns whether `text` starts with an emoji shortcode such as ":smile:". A line number, as in
// "file:12:3", does not count.
[[nodiscard]] inline bool starts_with_emoji_shortcode(std::string_view text) {
  if (!text.starts_with(':')) return false;
  const auto end = text.find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_+-", 1);
  if (end == text.npos || text[end] != ':') return false;
  return text.find_first_not_of("0123456789", 1) < end || text.starts_with(":100:") ||
         text.starts_with(":1234:");
}

// Returns `text` as one line with all markup escaped. This covers CommonMark and the extensions of
// GitHub and GitLab: tables, math, emoji and autolinks.
[[nodiscard]] inline std::string markdown_text(std::string_view text) {
  constexpr std::string_view markup = "\\`*_{}[]<>|#~&$@";
  const std::string line = one_terminal_line(text);
  std::string escaped;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const bool is_in_url = std::string_view(line).substr(i).starts_with("://") ||
                           (line[i] == '.' && escaped.ends_with("www"));
    if (is_in_url || is_list_marker_at(line, i) || markup.find(line[i]) != std::string_view::npos)
      escaped += '\\';
    escaped += line[i];
    // Emoji are substituted after the Markdown is parsed, so a backslash does not help. An empty
    // element splits the shortcode instead.
    if (starts_with_emoji_shortcode(std::string_view(line).substr(i))) escaped += "<span></span>";
  }
  return escaped;
}

}  // namespace tempo_admission::app
