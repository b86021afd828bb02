// Generates --help, the manual page and shell completion from the CLI11 definitions. It knows no
// specific command or flag.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <string>

namespace tempo_admission::app {

// Returns the formatter for --help. Each flag gets one machine-readable line with its default and
// its environment variable. The description follows, wrapped at 100 columns.
[[nodiscard]] std::shared_ptr<CLI::FormatterBase> help_formatter();

// Formats a flag's description, to be printed below the flag.
[[nodiscard]] std::string wrap_and_indent(const std::string& description);

// Returns the text for -h, in at most 40 lines: the common flags of the parsed command, and two
// examples.
[[nodiscard]] std::string short_help(const CLI::App& program);

// The flags that are added to the command from now on are listed under this heading.
inline void begin_group(CLI::App& command, const std::string& heading) {
  command.option_defaults()->group(heading);
}

// Returns the manual page for section 1, as roff with the macros of man(7).
[[nodiscard]] std::string man_page(const CLI::App& program);

// These return completion scripts that work without running the program. zsh uses the bash script,
// through bashcompinit.
[[nodiscard]] std::string bash_completion(const CLI::App& program, bool for_zsh);
[[nodiscard]] std::string fish_completion(const CLI::App& program);

}  // namespace tempo_admission::app
