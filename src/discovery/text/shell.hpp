// Splits the text of a shell script into commands and words. Runs and expands nothing.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::discovery {

struct ShellCommand {
  // Without quotes. Variables and substitutions are as written, and a literal '$' is "$$".
  std::vector<std::string> words;
  std::uint32_t line = 1;
};

// Comments, redirections and here-documents are left out. Total, and takes linear time.
[[nodiscard]] std::vector<ShellCommand> parse_shell_commands(std::string_view text);

}  // namespace tempo_admission::discovery
