// What the command line says about itself: --help, the manual page and completion. Knows nothing
// of which commands and flags exist.
#pragma once

#include <CLI/CLI.hpp>
#include <memory>
#include <string>

namespace tempo_admission::app {

// Each flag has one line with its default and its variable, which programs read. Its description
// follows, wrapped at 100 columns.
[[nodiscard]] std::shared_ptr<CLI::FormatterBase> help_formatter();

// A description below its flag.
[[nodiscard]] std::string wrap_and_indent(const std::string& description);

// For -h: the common flags and two examples of the command that has been parsed, in at most 40
// lines.
[[nodiscard]] std::string short_help(const CLI::App& program);

// The flags that are added to the command from now on are listed under this heading.
inline void begin_group(CLI::App& command, const std::string& heading) {
  command.option_defaults()->group(heading);
}

// The manual page: roff with the macros of man(7), for section 1.
[[nodiscard]] std::string man_page(const CLI::App& program);

// Scripts that complete a command line, and run without the program. That for zsh is the one for
// bash, through its bashcompinit.
[[nodiscard]] std::string bash_completion(const CLI::App& program, bool for_zsh);
[[nodiscard]] std::string fish_completion(const CLI::App& program);

}  // namespace tempo_admission::app
