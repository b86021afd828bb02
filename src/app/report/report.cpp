#include "app/report/report.hpp"

#include <unistd.h>

#include <algorithm>
#include <cstddef>
#include <cstdlib>
#include <memory>
#include <span>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/output.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {

namespace {

void redact_urls(ReportedFinding& found) {
  if (policy::redact_quoted_urls(found.finding.what)) found.excerpt = {};
}

}  // namespace

// https://no-color.org: set and not empty, whatever its value.
Colour colour_for_standard_output() {
  const char* no_color = std::getenv("NO_COLOR");
  if (no_color != nullptr && *no_color != '\0') return Colour::never;
  const char* terminal = std::getenv("TERM");
  if (terminal != nullptr && std::string_view(terminal) == "dumb") return Colour::never;
  return ::isatty(STDOUT_FILENO) != 0 ? Colour::always : Colour::never;
}

std::string file_and_line_of(const CheckResult& result, const ReportedFinding& reported) {
  const std::string& file = file_of(result, reported);
  if (const auto place = reported.place()) return file + ':' + std::to_string(place->line);
  return file == result.file ? place_of(result) : file;
}

std::string place_of(const CheckResult& result, const ReportedFinding& reported) {
  const auto place = reported.place();
  return file_and_line_of(result, reported) + (place ? ':' + std::to_string(place->column) : "");
}

std::string why_not_judged(const NotJudgedObject& object) {
  return title_of(object) + ": " + (object.key.empty() ? "" : object.key + ": ") + object.reason;
}

void redact_urls(CheckReport& report) {
  for (NotJudgedObject& object : report.not_judged)
    for (std::string* text : {&object.name, &object.key, &object.reason}) tempo::redact_urls(*text);
  for (check::UnselectedService& service : report.unselected)
    for (std::string* text : {&service.name, &service.hint}) tempo::redact_urls(*text);
  for (auto& installation : report.installations)
    for (std::string* text : {&installation.chart.name, &installation.chart.version})
      tempo::redact_urls(*text);
  for (CheckResult& result : report.results) {
    tempo::redact_urls(result.name);
    for (ReportedFinding& found : result.findings) redact_urls(found);
    for (SuppressedReport& suppressed : result.suppressed) redact_urls(suppressed.reported);
    for (check::BlockedEdit& edit : result.blocked_edits) policy::redact_quoted_urls(edit.reason);
    for (check::BlockedEdit& edit : result.audited_edits) policy::redact_quoted_urls(edit.reason);
  }
}

std::string counts_of_findings(const Summary& summary, std::size_t unannotated) {
  std::string text = (summary.is_cut ? "At least " : "") + counted(summary.errors, "error") +
                     " and " + counted(summary.warnings, "warning") + " in all";
  if (unannotated > 0)
    text += ", including " + counted(unannotated, "warning") + " for the pending annotations above";
  if (summary.suppressed > 0) text += "; " + std::to_string(summary.suppressed) + " suppressed";
  return text;
}

int exit_code(const Summary& summary, FailOn fail_on) {
  const bool fails = (fail_on.has(FailCause::error) && summary.errors > 0) ||
                     (fail_on.has(FailCause::outage) && !summary.outage_codes.empty()) ||
                     (fail_on.has(FailCause::warning) && summary.warnings > 0) ||
                     (fail_on.has(FailCause::not_judged) && summary.not_judged > 0) ||
                     (fail_on.has(FailCause::loss) && summary.losses > 0);
  return fails ? exit_findings : exit_ok;
}

std::vector<std::string> note_on_failing_outages(const Summary& summary, FailOn fail_on) {
  Summary others = summary;
  others.outage_codes.clear();
  if (exit_code(others, fail_on) == exit_code(summary, fail_on)) return {};
  const std::vector<std::string> codes(summary.outage_codes.begin(), summary.outage_codes.end());
  return {"the exit code is 1 because of an outage: " + joined(codes)};
}

// Standard error has the reasons, so a file is only named here.
std::string failures_as_text(const std::vector<RunFailure>& failures) {
  constexpr std::size_t shown = 10;
  if (failures.empty()) return {};
  std::vector<std::string> parts;
  for (const RunFailure& one : std::span(failures).first(std::min(shown, failures.size())))
    parts.push_back(one.file.empty() ? one.message : one.file + " could not be checked");
  if (failures.size() > shown)
    parts.push_back("and " + std::to_string(failures.size() - shown) + " more");
  return one_terminal_line("the run failed: " + joined(parts, "; ")) + '\n';
}

int report_failed_run(const ReportCommand& command, const std::vector<std::string>& messages) {
  if (command.format != ReportFormat::text) {
    const auto writer = writer_of(command, Listed::all);
    for (std::string message : messages) {
      tempo::redact_urls(message);
      writer->add_failure({.file = {}, .message = std::move(message)});
    }
    print_document(writer->end());
  }
  return report_failure(messages);
}

std::unique_ptr<ReportWriter> writer_of(const ReportCommand& command, Listed listed,
                                        const ReportExtras& extras) {
  if (command.plans_upgrade) return upgrade_writer(command, extras);
  switch (command.format) {
    case ReportFormat::json:
      return json_writer(extras);
    case ReportFormat::sarif:
      return sarif_writer(command.fail_on, extras);
    case ReportFormat::junit:
      return junit_writer(command.fail_on, extras);
    case ReportFormat::code_quality:
      return code_quality_writer(command.fail_on);
    case ReportFormat::markdown:
      return markdown_writer(command.fail_on, listed);
    case ReportFormat::html:
      return html_writer(command, extras);
    case ReportFormat::text:
      break;
  }
  const bool wants_minor = command.fail_on.has(FailCause::warning) || command.lists_only_new;
  return text_writer(command.colour.value_or(colour_for_standard_output()), listed,
                     wants_minor ? MinorFindings::in_full : MinorFindings::in_one_note);
}

}  // namespace tempo_admission::app
