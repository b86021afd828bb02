// Source: ngx_conf_read_token in src/core/ngx_conf_file.c of nginx.
#include "helm/nginx_config.hpp"

#include <algorithm>
#include <cstddef>
#include <string_view>
#include <utility>
#include <vector>
#include "tempo_admission/base/blanks.hpp"

namespace tempo_admission::helm {
namespace {

// Returns whether nginx ends an unquoted word at `index`. A '#' or '}' does not end a word, and
// neither does the '{' of "${".
bool ends_word(std::string_view text, std::size_t index) {
  return is_blank_or_break(text[index]) || text[index] == ';' ||
         (text[index] == '{' && text[index - 1] != '$');
}

// Removes the word at the start of `text`, and returns it without its quotes.
std::string_view take_word(std::string_view& text) {
  const char quote = text.front();
  const bool is_quoted = quote == '"' || quote == '\'';
  std::size_t end = 1;
  while (end < text.size() && !(is_quoted ? text[end] == quote : ends_word(text, end)))
    end += text[end] == '\\' ? 2U : 1U;
  const std::string_view word = is_quoted ? text.substr(1, end - 1) : text.substr(0, end);
  text.remove_prefix(std::min(text.size(), is_quoted ? end + 1 : end));
  return word;
}

}  // namespace

std::vector<Directive> parse_nginx_directives(std::string_view text) {
  std::vector<Directive> directives;
  Directive next;
  while (!text.empty()) {
    const char c = text.front();
    if (c == '#') {
      text.remove_prefix(std::min(text.size(), text.find('\n')));
      continue;
    }
    if (c != ';' && c != '{' && c != '}' && !is_blank_or_break(c)) {
      next.words.push_back(take_word(text));
      continue;
    }
    text.remove_prefix(1);
    if (c == '}' && next.block) next = {.words = {}, .block = directives[*next.block].block};
    if (is_blank_or_break(c) || next.words.empty()) continue;
    directives.push_back(std::exchange(next, {.words = {}, .block = next.block}));
    if (c == '{') next.block = directives.size() - 1;
  }
  return directives;
}

}  // namespace tempo_admission::helm
