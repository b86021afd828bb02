// How reports say which settings they use, and what a change does to them.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "app/command.hpp"

namespace tempo_admission::app {

// The value of `settings` in JSON; null if there is no file, and the base had none.
[[nodiscard]] nlohmann::ordered_json settings_as_json(const SettingsUse& use);

// The start of a report in the command's format, with the settings in it; unchanged without any.
// Code Quality has no place for them. A report in JUnit or HTML must be whole.
[[nodiscard]] std::string with_settings(std::string start, const CheckCommand& command);

// The same on standard error, where standard output has no place for them.
void print_settings_beside(const CheckCommand& command);

// For --show-settings: a line for each setting, after flags, variables and the base had their say.
void print_settings(const CheckCommand& command);

}  // namespace tempo_admission::app
