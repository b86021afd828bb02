// The directives of a configuration of nginx. Knows nothing of what they mean. Pure.
#pragma once

#include <cstddef>
#include <optional>
#include <string_view>
#include <vector>

namespace tempo_admission::helm {

struct Directive {
  // The name and the arguments, without their quotes. Never empty. They are views into the text.
  std::vector<std::string_view> words;
  std::optional<std::size_t> block = {};  // the index of the directive whose block it is in

  [[nodiscard]] std::string_view name() const { return words.front(); }
  [[nodiscard]] std::string_view last() const { return words.back(); }
};

// In the order of the text. What nginx would refuse, such as an open quote, gives some directives
// all the same, because such a gateway does not start and so opens nothing.
[[nodiscard]] std::vector<Directive> parse_nginx_directives(std::string_view text);

}  // namespace tempo_admission::helm
