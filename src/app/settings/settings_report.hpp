// Reports which settings file is in use, and how a change modifies it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "app/command.hpp"

namespace tempo_admission::app {

// Returns the `settings` member of a JSON report. It is null if neither the current tree nor the
// base has a settings file.
[[nodiscard]] nlohmann::ordered_json settings_as_json(const SettingsUse& use);

// Adds to a report the notes on which settings file is used and how it has changed. `start` is the
// first chunk of the report; for JUnit and HTML, it must be the whole report. GitLab's Code Quality
// format has no field for such notes, so it is returned unchanged.
[[nodiscard]] std::string with_settings(std::string start, const CheckCommand& command);

// Prints the notes about the settings to standard error, for when the report cannot contain them.
void print_settings_beside(const CheckCommand& command);

// Implements --show-settings: prints each setting's effective value, after flags, environment
// variables and the base have been applied.
void print_settings(const CheckCommand& command);

}  // namespace tempo_admission::app
