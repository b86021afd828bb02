// Parses an nginx configuration into directives, without interpreting them.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace tempo_admission::helm {

struct Directive {
  // The name and the arguments, without quotes, as views into the parsed text. Never empty.
  std::vector<std::string_view> words;
  std::optional<std::size_t> block = {};  // the index of the enclosing block's directive

  [[nodiscard]] std::string_view name() const { return words.front(); }
  [[nodiscard]] std::string_view last() const { return words.back(); }
};

// Returns the directives in source order. Syntax errors, such as an unclosed quote, are tolerated:
// nginx would not start with them, so they cannot expose anything.
[[nodiscard]] std::vector<Directive> parse_nginx_directives(std::string_view text);

}  // namespace tempo_admission::helm
