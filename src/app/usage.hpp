// What the program answers to a command line that runs no command: help, or a usage error.
#pragma once

#include <CLI/CLI.hpp>

#include "app/command.hpp"

namespace tempo_admission::app {

// `help policy validate` prints what `policy validate --help` does.
CommandLineEnd help_of(CLI::App& app);

CommandLineEnd missing_command(const CLI::App& app);

// Names the command or flag that was probably meant. CLI11 reports --help as an error too.
CommandLineEnd end_of(const CLI::App& app, const CLI::ParseError& error);

}  // namespace tempo_admission::app
