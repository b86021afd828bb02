// Fast substring search in whole files.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstring>  // NOLINT(misc-include-cleaner): glibc declares memmem here too
#include <initializer_list>
#include <string_view>
#include <vector>

namespace tempo_admission::helm {

using Words = std::initializer_list<std::string_view>;

// Like string_view::find, but several times faster, because find stops at every occurrence of the
// first letter. Empty views may hold a null pointer, which memmem does not accept.
[[nodiscard]] inline std::size_t offset_of(std::string_view text, std::string_view word) {
  if (text.empty() || word.empty()) return text.find(word);
  // NOLINTNEXTLINE(misc-include-cleaner)
  const void* found = ::memmem(text.data(), text.size(), word.data(), word.size());
  return found == nullptr ? text.npos
                          : static_cast<std::size_t>(static_cast<const char*>(found) - text.data());
}

[[nodiscard]] inline bool has_any_word(std::string_view text, Words words) {
  return std::ranges::any_of(words, [&](auto word) { return offset_of(text, word) != text.npos; });
}

[[nodiscard]] inline std::vector<std::string_view> split(std::string_view text, char separator) {
  std::vector<std::string_view> parts;
  while (!text.empty()) {
    parts.push_back(text.substr(0, text.find(separator)));
    text.remove_prefix(std::min(parts.back().size() + 1, text.size()));
  }
  return parts;
}

}  // namespace tempo_admission::helm
