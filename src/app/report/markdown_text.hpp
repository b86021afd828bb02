// Users' text in Markdown. Knows nothing of what the page is about.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "tempo_admission/base/clean_text.hpp"

namespace tempo_admission::app {

// One line in which nothing is markup, for CommonMark and for what GitHub and GitLab add to it:
// tables, formulas, and addresses that become links.
[[nodiscard]] inline std::string markdown_text(std::string_view text) {
  constexpr std::string_view markup = "\\`*_{}[]<>|#~&$@";
  const std::string line = one_terminal_line(text);
  std::string escaped;
  for (std::size_t i = 0; i < line.size(); ++i) {
    const bool is_in_address = std::string_view(line).substr(i).starts_with("://") ||
                               (line[i] == '.' && escaped.ends_with("www"));
    if (is_in_address || markup.find(line[i]) != std::string_view::npos) escaped += '\\';
    escaped += line[i];
  }
  return escaped;
}

}  // namespace tempo_admission::app
