// The flags of `scan`.
#pragma once

#include <CLI/CLI.hpp>

#include "app/command.hpp"

namespace tempo_admission::app {

void add_scan_flags(CLI::App& sub, ScanCommand& scan);

}  // namespace tempo_admission::app
