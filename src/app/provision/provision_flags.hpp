// The flags of `provision`.
#pragma once

#include <CLI/CLI.hpp>
#include <optional>

#include "app/command.hpp"

namespace tempo_admission::app {

// Sets `chosen_command` once `sub` has been parsed.
void add_provision(CLI::App& sub, std::optional<Command>& chosen_command);

}  // namespace tempo_admission::app
