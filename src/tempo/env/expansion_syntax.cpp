#include "tempo_admission/tempo/expansion_syntax.hpp"

#include <cstddef>
#include <string_view>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission::tempo {
namespace {

// A YAML tag must start a token, so an exclamation mark directly after a letter is not a tag.
bool may_have_yaml_tag(std::string_view text) {
  for (std::size_t at = text.find('!'); at != std::string_view::npos; at = text.find('!', at + 1))
    if (at == 0 || !is_letter(text[at - 1])) return true;
  return false;
}

}  // namespace

// The expansion changes only "${", "$$" and backslashes. But Tempo decodes the overrides file as
// YAML before it expands it, and YAML can hide those characters:
//  - in an escape such as "\x24",
//  - in base64 under the tag !!binary,
//  - in UTF-16, which puts a zero byte between "$" and "{".
// A zero byte matters in tempo.yaml too, because the expansion drops everything after it.
bool may_change_when_expanded(std::string_view text) {
  const auto contains = [text](auto part) { return text.find(part) != std::string_view::npos; };
  if (contains('\\')) return true;
  return contains('$') &&
         (contains("${") || contains("$$") || contains('\0') || may_have_yaml_tag(text));
}

}  // namespace tempo_admission::tempo
