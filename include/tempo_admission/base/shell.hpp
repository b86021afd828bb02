// Writes the words of a command that a user may paste into a POSIX shell.
#pragma once

#include <algorithm>
#include <string>
#include <string_view>
#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission {

// A word of only letters, digits and `plain_marks` needs no quotes, and gets none.
[[nodiscard]] inline std::string quoted_for_shell(std::string_view word,
                                                  std::string_view plain_marks) {
  const auto is_plain = [plain_marks](char c) {
    return is_letter_or_digit(c) || plain_marks.find(c) != std::string_view::npos;
  };
  if (!word.empty() && std::ranges::all_of(word, is_plain)) return std::string(word);
  std::string text = "'";
  for (const char c : word) text += c == '\'' ? std::string("'\\''") : std::string(1, c);
  return text + '\'';
}

}  // namespace tempo_admission
