// Assembles a scan's report: the findings as `check` prints them, plus the sections about the
// cluster.
#include "app/command.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/html/html_report.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"

#include <algorithm>
#include <cstddef>
#include <limits>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>
#include "app/cluster_access.hpp"
#include "app/policy_source.hpp"
#include "app/report/newer_notices.hpp"
#include "app/report/pending_annotations.hpp"
#include "app/report/policy_difference.hpp"
#include "app/report/policy_tables.hpp"
#include "app/report/readiness_report.hpp"
#include "app/report/scan_json.hpp"
#include "app/report/table.hpp"
#include "app/report/unannotated_services.hpp"
#include "app/report/verdict.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/annotation_removal.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {

// Returns whether the report lists this finding in one group for its Helm release. That is done for
// missing annotations, because every Service lacks them until the webhook enforces.
bool is_told_by_release(const ReportedFinding& reported) {
  return is_pending_annotation(reported) && reported.finding.step;
}

namespace {

// If several Services of a Helm release have the same leftover annotations, keeps one finding
// visible, and gives it a hint with one kubectl command that removes them from all these Services.
void merge_annotation_removal_hints(check::ScanResults& scan, const ScanCommand& command) {
  struct ServiceGroup {
    Diagnostic* first_diagnostic = nullptr;
    std::vector<std::string> names;
  };
  using Keys = std::vector<std::string>;
  std::map<std::tuple<std::string, std::string, Keys>, ServiceGroup> groups;
  for (CheckResult& result : scan.report.results)
    for (ReportedFinding& reported : result.findings) {
      if (reported.finding.annotation.keys_to_remove.empty()) continue;
      ServiceGroup& services =
          groups[{result.namespace_name, scan.references.at(result.file).release,
                  reported.finding.annotation.keys_to_remove}];
      services.names.push_back(result.name);
      reported.is_covered_by_another = services.first_diagnostic != nullptr;
      if (services.first_diagnostic == nullptr) services.first_diagnostic = &reported.finding.what;
    }
  for (const auto& [group, services] : groups) {
    if (services.names.size() == 1) continue;
    const auto& [namespace_name, release, keys] = group;
    services.first_diagnostic->hint =
        "remove them from all " + counted(services.names.size(), "Service") + " with:\n" +
        check::annotation_removal_command(
            kubectl_command_for(command.cluster).add({"-n", namespace_name}), services.names, keys)
            .text();
  }
}

// Makes the hint of each error about a required annotation point to the report's list of Services,
// which has one command that annotates them all.
void point_annotation_hints_to_service_list(CheckReport& report) {
  for (CheckResult& result : report.results)
    for (ReportedFinding& reported : result.findings)
      if (reported.finding.what.severity == Severity::error && is_fixed_by_webhook_patch(reported))
        reported.finding.what.hint = "see the list of Services that lack annotations";
}

// Returns a lower number for a more urgent finding.
int urgency_rank(const ReportedFinding& reported) {
  if (check::fails_new_pods(reported)) return 0;
  if (reported.finding.what.severity == Severity::error) return 1;
  return reported.finding.what.impact == Impact::outage ? 2 : 3;
}

// Errors come first within each object, and objects are ordered by their most urgent finding.
void put_errors_first(CheckReport& report) {
  for (CheckResult& result : report.results)
    std::ranges::stable_partition(result.findings, [](const ReportedFinding& reported) {
      return reported.finding.what.severity == Severity::error;
    });
  std::ranges::stable_sort(report.results, {}, [](const CheckResult& result) {
    int rank = std::numeric_limits<int>::max();
    for (const ReportedFinding& reported : result.findings)
      rank = std::min(rank, urgency_rank(reported));
    return rank;
  });
}

// Returns a line such as "Tempo 'traces' in staging: 3.0.3, chart tempo-distributed 3.3.0".
std::string installation_line(const check::ListedInstallation& tempo) {
  const std::string& file = tempo.place.file;
  std::string line = "Tempo " + in_quotes(tempo.name) + " in " + file.substr(0, file.find('/')) +
                     ": " + (tempo.tempo_version.empty() ? "unknown version" : tempo.tempo_version);
  if (!tempo.chart.name.empty()) line += ", chart " + tempo.chart.name;
  if (!tempo.chart.name.empty() && !tempo.chart.version.empty()) line += ' ' + tempo.chart.version;
  return one_terminal_line(tempo.is_complete ? line : line + ", checked only in part") + '\n';
}

std::string conclusion_as_text(const std::string& headline, const Lines& details) {
  std::string text = headline + '\n';
  for (const std::string& detail : details) text += "  " + one_terminal_line(detail) + '\n';
  return text;
}

std::string conclusion_as_markdown(const std::string& headline, const Lines& details) {
  std::string text = "**" + headline + "**\n\n";
  for (const std::string& detail : details) text += "- " + markdown_text(detail) + '\n';
  return text + '\n';
}

// A terminal shows the end of a report, so the verdict and the result of a preview come last.
std::string summary_as_text(const ClusterReport& report, const ScanCommand& command) {
  constexpr std::size_t max_column_width = 60;
  std::string text;
  for (const check::ListedInstallation& tempo : report.scan.report.installations)
    text += installation_line(tempo);
  text += '\n';
  if (report.has_custom_exceptions) text += table_as_text(exceptions_table(report)) + '\n';
  if (const Table rows = rule_matches_table(report); has_rows(rows))
    text += table_as_text(rows, max_column_width) + '\n';
  if (report.recent_writes) {
    text += one_terminal_line(refused_writes_caption(*report.recent_writes)) + '\n';
    if (const Table rows = refused_writes_table(*report.recent_writes); has_rows(rows))
      text += table_as_text(rows);
    text += '\n';
  }
  for (const std::string& line : status_lines(report, command))
    text += one_terminal_line(line) + '\n';
  text += '\n';
  if (const Table rows = readiness_table(report); has_rows(rows))
    text += table_as_text(rows) + '\n';
  const Verdict verdict = verdict_of(report);
  text += conclusion_as_text(verdict.headline(), verdict.reasons);
  if (const auto& difference = report.difference)
    text += '\n' + conclusion_as_text(difference->headline(), difference->details());
  return text;
}

std::string markdown_section(const std::string& title, const std::string& body) {
  return body.empty() ? "" : "## " + title + "\n\n" + body;
}

std::string markdown_table_with_caption(const std::string& introduction, const Table& rows) {
  return markdown_text(introduction) + "\n\n" +
         (has_rows(rows) ? table_as_markdown(rows) + '\n' : "");
}

std::string summary_as_markdown(const ClusterReport& report, const ScanCommand& command) {
  const check::ScanResults& scan = report.scan;
  const Verdict verdict = verdict_of(report);
  std::string text = std::string("# ") + report_title + "\n\n" +
                     markdown_text(describe_scan_scope(report, command)) + "\n\n";
  text += conclusion_as_markdown(verdict.headline(), verdict.reasons);
  if (const auto& difference = report.difference)
    text += conclusion_as_markdown(difference->headline(), difference->details());
  text += markdown_table_with_caption(joined(status_lines(report, command), " "),
                                      readiness_table(report));
  if (const Table blocked = blocked_edits_table(scan.report); has_rows(blocked))
    text += markdown_section(webhook_enforces_all_rules(report) ? "Whose edits are refused"
                                                                : "Whose edits would be refused",
                             markdown_table_with_caption(explain_blocked_edits(scan), blocked));
  if (const auto& writes = report.recent_writes)
    text += markdown_section("Recent writes",
                             markdown_table_with_caption(refused_writes_caption(*writes),
                                                         refused_writes_table(*writes)));
  if (const Table rows = rule_matches_table(report); has_rows(rows))
    text += markdown_section("Your rules", table_as_markdown(rows) + '\n');
  if (report.has_custom_exceptions)
    text += "<details><summary>" + counted(report.exceptions.size(), "exception") +
            "</summary>\n\n" + table_as_markdown(exceptions_table(report)) + "\n</details>\n\n";
  return text + markdown_section("Services that lack annotations",
                                 unannotated_services_as_markdown(report, command));
}

// Formats the findings as `check` does, and inserts `before_counts` before the closing summary.
std::string format_findings_report(check::ScanResults scan, const ScanCommand& command,
                                   const std::string& before_counts = {},
                                   const ReportExtras& extras = {}) {
  const auto writer = writer_of(command, Listed::of_cluster, extras);
  for (std::string& message : scan.failures)
    writer->add_failure({.file = {}, .message = std::move(message)});
  const std::string findings = writer->add(std::move(scan.report));
  return findings + before_counts + writer->end();
}

}  // namespace

std::string format_scan_report(ClusterReport report, const ScanCommand& command) {
  check::ScanResults& scan = report.scan;
  if (command.format != ReportFormat::json)  // The findings already list the missing annotations.
    for (CheckResult& result : scan.report.results) result.patch.clear();
  for (std::string& message : scan.failures) tempo::redact_urls(message);
  NewerNotices().drop_repeats(scan.report);
  if (command.plans_upgrade || !includes_namespace_readiness(command.format))
    return format_findings_report(std::move(scan), command);
  if (command.format == ReportFormat::json) {
    const ReportExtras extras{.last_members = scan_only_json_members(report)};
    return format_findings_report(std::move(scan), command, /*before_counts=*/{}, extras);
  }
  if (report.difference) leave_out_shared_violations(*report.difference, scan.report);
  if (command.format == ReportFormat::text) put_errors_first(scan.report);
  merge_annotation_removal_hints(scan, command);
  if (command.format == ReportFormat::html) return scan_as_html(report, command);
  point_annotation_hints_to_service_list(scan.report);
  if (command.format == ReportFormat::markdown) {
    const std::string summary = summary_as_markdown(report, command);
    return summary + markdown_section("Findings", format_findings_report(std::move(scan), command));
  }
  const std::string services = unannotated_services_as_text(report, command);
  const std::string summary = summary_as_text(report, command);
  return format_findings_report(std::move(scan), command, services) + summary;
}

}  // namespace tempo_admission::app
