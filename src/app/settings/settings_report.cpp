#include "app/settings/settings_report.hpp"

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <vector>

#include "app/command.hpp"
#include "app/fail_on.hpp"
#include "app/output.hpp"
#include "app/report/json_parts.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/words.hpp"

namespace tempo_admission::app {
namespace {

std::vector<std::string> build_settings_notes(const CheckCommand& command) {
  std::vector<std::string> notes = command.settings.changes;
  if (!command.settings.file.empty() && !command.is_quiet)
    notes.insert(notes.begin(), "using the settings of " + command.settings.file);
  return notes;
}

}  // namespace

nlohmann::ordered_json settings_as_json(const SettingsUse& use) {
  if (use.file.empty() && use.changes.empty()) return nullptr;
  return {{"file", or_null(use.file)}, {"changes", use.changes}};
}

ReportExtras settings_for_report(const CheckCommand& command) {
  return {.settings = settings_as_json(command.settings),
          .settings_notes = build_settings_notes(command)};
}

std::string settings_header(const CheckCommand& command) {
  std::string lines;
  for (const std::string& note : build_settings_notes(command)) {
    if (command.format == ReportFormat::text) lines += one_terminal_line(note) + '\n';
    if (command.format == ReportFormat::markdown) lines += markdown_text(note) + "\n\n";
  }
  return lines;
}

void print_settings_beside(const CheckCommand& command) {
  print_notes(build_settings_notes(command));
}

void print_settings(const CheckCommand& command) {
  std::vector<std::string_view> words;
  for (const auto& [word, causes] : fail_on_words)
    if (causes.is_never() ? command.fail_on.is_never() : command.fail_on.contains_all(causes))
      words.push_back(word);
  print_settings_beside(command);
  print_line("policy: " + command.policy.source);
  print_line("fail-on: " + joined(words, ","));
  if (!command.policy.tempo_version_text.empty())
    print_line("tempo-version: " + command.policy.tempo_version_text);
  for (const std::string& pattern : command.excluded) print_line("exclude: " + pattern);
}

}  // namespace tempo_admission::app
