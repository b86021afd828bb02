// Reports which settings file is in use, and how a change modifies it.
#pragma once

#include <nlohmann/json_fwd.hpp>
#include <string>

#include "app/command.hpp"
#include "app/report/report.hpp"

namespace tempo_admission::app {

// Returns the `settings` member of a JSON report. It is null if neither the current tree nor the
// base has a settings file.
[[nodiscard]] nlohmann::ordered_json settings_as_json(const SettingsUse& use);

// Returns which settings file is used and how it has changed, for a ReportWriter to render.
[[nodiscard]] ReportExtras settings_for_report(const CheckCommand& command);

// Returns the lines about the settings that precede text or Markdown. It is empty for other
// formats.
[[nodiscard]] std::string settings_header(const CheckCommand& command);

// Prints the notes about the settings to standard error, for when the report cannot contain them.
void print_settings_beside(const CheckCommand& command);

// Implements --show-settings: prints each setting's effective value, after flags, environment
// variables and the base have been applied.
void print_settings(const CheckCommand& command);

}  // namespace tempo_admission::app
