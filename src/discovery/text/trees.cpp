#include "discovery/text/trees.hpp"

#include <re2/re2.h>

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::discovery {

bool is_listed(std::string_view word, std::string_view list) {
  return (' ' + std::string(list) + ' ').find(' ' + std::string(word) + ' ') != list.npos &&
         word.find(' ') == word.npos;
}

std::optional<std::string> replace_surrogate_escapes(std::string_view json) {
  static const RE2 surrogate(R"(\\u[dD][89a-fA-F]\w\w)", RE2::Latin1);
  if (!without_blanks_around(json).starts_with('{') || !has_any_word(json, {"\\ud", "\\uD"}))
    return {};
  std::string text(json);
  RE2::GlobalReplace(&text, surrogate, R"(\\ufffd)");
  return text;
}

std::string quote_for_yaml(std::string_view text) {
  return '"' + yaml::go_double_quoted(text) + '"';
}

std::string text_at_or(const Value& value, std::string_view path, std::string fallback) {
  auto text = text_at(value, path);
  return text.empty() ? std::move(fallback) : std::move(text);
}

bool mentions(const Value& value, Words words) {
  return (value.source && has_any_word(value.source.text(), words)) ||
         std::ranges::any_of(value.items, [&](auto& item) { return mentions(item, words); }) ||
         std::ranges::any_of(value.members, [&](const Member& member) {
           return has_any_word(member.key, words) || mentions(member.value, words);
         });
}

}  // namespace tempo_admission::discovery
