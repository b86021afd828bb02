#include "app/settings/settings_report.hpp"

#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/command.hpp"
#include "app/fail_on.hpp"
#include "app/output.hpp"
#include "app/report/html/html_report.hpp"
#include "app/report/json_parts.hpp"
#include "app/report/markdown_text.hpp"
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

std::string prepend_json_member(std::string object, const std::string& key,
                                const nlohmann::ordered_json& value) {
  return object.insert(object.find('{') + 1, "\n  \"" + key + "\": " + json_part(value, 1) + ',');
}

std::string append_junit_settings_suite(std::string report, const std::string& output) {
  std::string escaped;
  for (const char c : output)
    escaped += c == '&' || c == '<' || c == '>' ? "&#" + std::to_string(c) + ';' : std::string{c};
  return report.insert(report.rfind("</testsuites>"),
                       "  <testsuite name=\"settings\" tests=\"0\" failures=\"0\" errors=\"0\">\n"
                       "    <system-out>" +
                           escaped + "</system-out>\n  </testsuite>\n");
}

}  // namespace

nlohmann::ordered_json settings_as_json(const SettingsUse& use) {
  if (use.file.empty() && use.changes.empty()) return nullptr;
  return {{"file", or_null(use.file)}, {"changes", use.changes}};
}

std::string with_settings(std::string start, const CheckCommand& command) {
  const nlohmann::ordered_json settings_json = settings_as_json(command.settings);
  if (settings_json.is_null()) return start;
  std::string lines;
  for (const std::string& note : build_settings_notes(command))
    lines += command.format == ReportFormat::markdown ? markdown_text(note) + "\n\n"
                                                      : one_terminal_line(note) + '\n';
  switch (command.format) {
    case ReportFormat::json:
      return prepend_json_member(std::move(start), "settings", settings_json);
    case ReportFormat::sarif:
      return prepend_json_member(std::move(start), "properties", {{"settings", settings_json}});
    case ReportFormat::junit:
      return append_junit_settings_suite(std::move(start), lines);
    case ReportFormat::html:
      return add_notes_to_header(std::move(start), build_settings_notes(command));
    case ReportFormat::code_quality:
      return start;
    case ReportFormat::text:
    case ReportFormat::markdown:
      break;
  }
  return lines + start;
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
