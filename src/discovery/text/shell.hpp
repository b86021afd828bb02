// Splits the text of a shell script into commands and words. Runs and expands nothing.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::discovery {

struct ShellCommand {
  // The words with their quotes removed. Variables and substitutions are not expanded, and a
  // literal '$' is stored as "$$".
  std::vector<std::string> words;
  std::uint32_t line = 1;
};

// Splits a script into commands in linear time, and never fails. Omits comments, redirections and
// here-documents.
[[nodiscard]] std::vector<ShellCommand> parse_shell_commands(std::string_view text);

}  // namespace tempo_admission::discovery
