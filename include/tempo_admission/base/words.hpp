// Words in a set, words to text, and paths to words. Pure: any thread may call these.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace tempo_admission {

template <class Words = std::initializer_list<std::string_view>>
[[nodiscard]] constexpr bool is_one_of(std::string_view word, const Words& words) {
  return std::find(words.begin(), words.end(), word) != words.end();
}

template <class Words>
[[nodiscard]] std::string joined(const Words& words, std::string_view between = ", ") {
  std::string text;
  bool is_first = true;
  for (const std::string_view word : words) {
    if (!is_first) text += between;
    text += word;
    is_first = false;
  }
  return text;
}

// "a, b and 3 more".
[[nodiscard]] std::string first_few(const auto& words, std::size_t shown) {
  if (words.size() <= shown) return joined(words);
  return joined(std::span(words).first(shown)) + " and " + std::to_string(words.size() - shown) +
         " more";
}

// For a message. It is not named `quoted`, because argument-dependent lookup would find
// std::quoted.
[[nodiscard]] inline std::string in_quotes(std::string_view text, char mark = '\'') {
  return mark + std::string(text) + mark;
}

// For a user's text, which may have apostrophes.
[[nodiscard]] inline std::string in_fitting_quotes(std::string_view text) {
  return in_quotes(text, text.find('\'') == std::string_view::npos ? '\'' : '"');
}

inline void add_once(std::vector<std::string>& words, std::string word) {
  if (!is_one_of(word, words)) words.push_back(std::move(word));
}

// "1 file", "2 files".
[[nodiscard]] inline std::string counted(std::size_t count, const std::string& noun) {
  return std::to_string(count) + ' ' + noun + (count == 1 ? "" : "s");
}

// What to put before a count, which is only a minimum if the search for it was cut.
[[nodiscard]] inline std::string at_least_if(bool is_cut) {
  return is_cut ? "at least " : "";
}

// True for the section itself and what is in it: "read.a" and "read" are at or below "read". Case
// counts.
[[nodiscard]] inline bool is_at_or_below(std::string_view path, std::string_view section) {
  return path.starts_with(section) &&
         (path.size() == section.size() || path[section.size()] == '.');
}

// "a", "b" and "c" of "a.b.c", as views into it; none of "".
[[nodiscard]] inline std::vector<std::string_view> names_in_path(std::string_view path) {
  std::vector<std::string_view> names;
  while (!path.empty()) {
    const auto dot = path.find('.');
    names.push_back(path.substr(0, dot));
    path.remove_prefix(dot == path.npos ? path.size() : dot + 1);
  }
  return names;
}

}  // namespace tempo_admission
