// The commands that messages print, for a user to paste into a shell.
#pragma once

#include <algorithm>
#include <initializer_list>
#include <string>
#include <string_view>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission {

// Every word reaches the program as one argument, with the same bytes. Quoting cannot keep the
// program from taking a word for a flag, so the caller must see to names that start with a dash.
class ShellCommand {
 public:
  ShellCommand(std::initializer_list<std::string_view> words) { add(words); }

  ShellCommand& add(std::initializer_list<std::string_view> words) {
    for (const std::string_view word : words) text_ += (text_.empty() ? "" : " ") + quoted(word);
    return *this;
  }

  // Adds the one argument NAME=VALUE. Its parts are quoted apart, as people write them.
  ShellCommand& add_assignment(std::string_view name, std::string_view value) {
    add({name});
    text_ += '=' + quoted(value);
    return *this;
  }

  // Returns a longer copy.
  [[nodiscard]] ShellCommand with(std::initializer_list<std::string_view> words) const {
    return ShellCommand(*this).add(words);
  }

  [[nodiscard]] const std::string& text() const { return text_; }

 private:
  // zsh expands a leading `=`, and fish reads a backslash even between single quotes.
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

// Spells a path so that no program takes it for a flag. An empty path is the current directory.
[[nodiscard]] inline std::string path_argument(std::string_view path) {
  return (path.empty() || path.starts_with('-') ? "./" : "") + std::string(path);
}

}  // namespace tempo_admission
