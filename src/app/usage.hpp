// Builds the help text or usage error for a command line that does not run a command.
#pragma once

#include <CLI/CLI.hpp>

#include "app/command.hpp"

namespace tempo_admission::app {

// Implements the `help` command: `help policy validate` prints the same as `policy validate
// --help`.
CommandLineEnd help_of(CLI::App& app);

CommandLineEnd missing_command(const CLI::App& app);

// Converts a CLI11 parse error into a usage error that suggests the intended command or flag. CLI11
// also reports --help as a parse error; the result is then the help text.
CommandLineEnd end_of(const CLI::App& app, const CLI::ParseError& error);

}  // namespace tempo_admission::app
