// Builds the shell commands that messages suggest, so that a user can paste them safely.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission {

// Quotes each word so that the program receives it unchanged, as one argument. Quoting does not
// stop the program from reading a word as a flag, so the caller must handle names that start with a
// dash.
class ShellCommand {
 public:
  ShellCommand(std::initializer_list<std::string_view> words) { add(words); }

  ShellCommand& add(std::initializer_list<std::string_view> words) {
    for (const std::string_view word : words) text_ += (text_.empty() ? "" : " ") + quoted(word);
    return *this;
  }

  // Adds NAME=VALUE as one argument. The name and the value are quoted separately, for readability.
  ShellCommand& add_assignment(std::string_view name, std::string_view value) {
    add({name});
    text_ += '=' + quoted(value);
    return *this;
  }

  // Returns a copy of this command with `words` appended.
  [[nodiscard]] ShellCommand with(std::initializer_list<std::string_view> words) const {
    return ShellCommand(*this).add(words);
  }

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  // Puts `word` in single quotes, unless it is safe in every shell. A leading `=` needs quotes
  // because zsh expands it. A backslash is escaped outside the quotes, because fish interprets it
  // inside them.
  static std::string quoted(std::string_view word) {
    const auto is_plain = [](char c) {
      return is_letter_or_digit(c) || std::string_view("-_./=:,@").find(c) != std::string::npos;
    };
    if (!word.empty() && word.front() != '=' && std::ranges::all_of(word, is_plain))
      return std::string(word);
    std::string text = "'";
    for (const char c : word)
      text += c == '\'' || c == '\\' ? std::string{'\'', '\\', c, '\''} : std::string{c};
    return text + '\'';
  }

  std::string text_;
};

// Prefixes "./" to a path that starts with a dash, so that no program reads it as a flag. An empty
// path becomes "./".
[[nodiscard]] inline std::string path_argument(std::string_view path) {
  return (path.empty() || path.starts_with('-') ? "./" : "") + std::string(path);
}

}  // namespace tempo_admission
