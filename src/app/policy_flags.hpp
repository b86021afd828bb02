// The subcommands of `policy`, and their flags.
#pragma once

#include <CLI/App.hpp>
#include <optional>

#include "app/command.hpp"

namespace tempo_admission::app {

void add_policy(CLI::App& sub, std::optional<Command>& chosen_command);

}  // namespace tempo_admission::app
