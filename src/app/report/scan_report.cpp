// What the report of a scan has beyond that of `check`.
#include "app/command.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/html/html_report.hpp"
#include "app/report/markdown_text.hpp"
#include "app/report/report.hpp"

#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>
#include "app/cluster_access.hpp"
#include "app/report/newer_notices.hpp"
#include "app/report/policy_tables.hpp"
#include "app/report/readiness_report.hpp"
#include "app/report/scan_json.hpp"
#include "app/report/table.hpp"
#include "app/report/verdict.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/annotation_removal.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {

// Before the webhook enforces, every Service lacks annotations.
bool is_told_by_release(const ReportedFinding& found) {
  const Diagnostic& what = found.finding.what;
  return what.code == code::service_missing_annotation.code && what.severity != Severity::error &&
         found.finding.step;
}

namespace {

// The Services of one release that lack annotations.
struct Unannotated {
  ShellCommand patch;  // It ends with their names.
  std::map<std::string, std::vector<std::string>> by_annotations = {};
  std::size_t count = 0;

  [[nodiscard]] std::string command() const {
    return patch.with({"--type=json"}).add_assignment("--patch", "[]").text();
  }
};

// The key is the sentence that introduces the release's command.
std::map<std::string, Unannotated> unannotated_releases(const check::StoredReport& scan,
                                                        const ScanCommand& command) {
  std::map<std::string, Unannotated> releases;
  for (const CheckResult& result : scan.report.results) {
    const auto found = std::ranges::find_if(result.findings, is_told_by_release);
    if (found == result.findings.end()) continue;
    const Diagnostic& what = found->finding.what;
    const std::string& release = scan.references.at(result.file).release;
    const std::string start = result.namespace_name + (release.empty() ? "" : '/' + release) +
                              ": warning: missing annotations [" + what.code + "]; " +
                              what.hint.substr(0, what.hint.find('\n'));
    const ShellCommand patch =
        kubectl_for(command.cluster).add({"-n", result.namespace_name, "patch", "service"});
    Unannotated& of_release = releases.try_emplace(start, Unannotated{patch}).first->second;
    ++of_release.count;
    of_release.patch.add({result.name});
    of_release.by_annotations[found->finding.missing].push_back(result.name);
  }
  return releases;
}

std::string unannotated_as_text(const check::StoredReport& scan, const ScanCommand& command) {
  std::string text;
  for (const auto& [start, services] : unannotated_releases(scan, command)) {
    text += one_terminal_line(start + ' ' + services.command()) + '\n';
    for (const auto& [annotations, names] : services.by_annotations)
      text += one_terminal_line("  + " + annotations + " on " + joined(names)) + '\n';
    if (services.count > 1)
      text += "  = " + counted(services.count, "warning") + ", one for each Service\n";
    text += '\n';
  }
  return text;
}

// The command is an indented block, which no text in it can end.
std::string unannotated_as_markdown(const check::StoredReport& scan, const ScanCommand& command) {
  std::string text;
  for (const auto& [start, services] : unannotated_releases(scan, command)) {
    Table rows{{"Services", "missing"}};
    for (const auto& [annotations, names] : services.by_annotations)
      rows.push_back({joined(names), annotations});
    text += markdown_text(start) + "\n\n    " + one_terminal_line(services.command()) + "\n\n" +
            table_as_markdown(rows) + '\n';
  }
  return text;
}

// Gives one command for all Services of a release that have the same leftover annotations.
void group_leftovers(check::StoredReport& scan, const ScanCommand& command) {
  struct Services {
    Diagnostic* first = nullptr;
    std::vector<std::string> names;
  };
  using Keys = std::vector<std::string>;
  std::map<std::tuple<std::string, std::string, Keys>, Services> groups;
  for (CheckResult& result : scan.report.results)
    for (ReportedFinding& found : result.findings) {
      if (found.finding.keys_to_remove.empty()) continue;
      Services& services = groups[{result.namespace_name, scan.references.at(result.file).release,
                                   found.finding.keys_to_remove}];
      services.names.push_back(result.name);
      found.is_told_by_another = services.first != nullptr;
      if (services.first == nullptr) services.first = &found.finding.what;
    }
  for (const auto& [group, services] : groups) {
    if (services.names.size() == 1) continue;
    const auto& [namespace_name, release, keys] = group;
    services.first->hint =
        "remove them from all " + counted(services.names.size(), "Service") + " with:\n" +
        check::removal_of_annotations(kubectl_for(command.cluster).add({"-n", namespace_name}),
                                      services.names, keys)
            .text();
  }
}

// A terminal shows the end of a report, so the table of namespaces comes last.
std::string summary_as_text(const ClusterReport& report, const ScanCommand& command) {
  std::string text = "\n";
  if (report.has_own_exceptions) text += table_as_text(exceptions_table(report)) + '\n';
  if (const Table rows = reach_table(report); has_rows(rows)) text += table_as_text(rows) + '\n';
  if (report.recent_writes) {
    text += one_terminal_line(recent_writes_line(*report.recent_writes)) + "\n\n";
    if (const Table rows = recent_writes_table(*report.recent_writes); has_rows(rows))
      text += table_as_text(rows) + '\n';
  }
  const Verdict verdict = verdict_of(report);
  text += verdict.headline() + '\n';
  for (const std::string& reason : verdict.reasons) text += "  " + one_terminal_line(reason) + '\n';
  text += '\n';
  for (const std::string& line : status_lines(report, command))
    text += one_terminal_line(line) + '\n';
  const Table namespaces = readiness_table(report);
  return has_rows(namespaces) ? text + '\n' + table_as_text(namespaces) : text;
}

std::string markdown_section(const std::string& title, const std::string& body) {
  return body.empty() ? "" : "## " + title + "\n\n" + body;
}

std::string introduced_table(const std::string& introduction, const Table& rows) {
  return markdown_text(introduction) + "\n\n" +
         (has_rows(rows) ? table_as_markdown(rows) + '\n' : "");
}

std::string summary_as_markdown(const ClusterReport& report, const ScanCommand& command) {
  const check::StoredReport& scan = report.scan;
  const Verdict verdict = verdict_of(report);
  std::string text = std::string("# ") + report_title + "\n\n" +
                     markdown_text(scope_line(report, command)) + "\n\n";
  text += "**" + verdict.headline() + "**\n\n";
  for (const std::string& reason : verdict.reasons) text += "- " + markdown_text(reason) + '\n';
  text +=
      '\n' + introduced_table(joined(status_lines(report, command), " "), readiness_table(report));
  if (const Table blocked = blocked_table(scan.report); has_rows(blocked))
    text += markdown_section(
        enforces_everything(report) ? "Whose edits are refused" : "Whose edits would be refused",
        introduced_table(blocked_line(scan), blocked));
  if (const auto& writes = report.recent_writes)
    text += markdown_section("Recent writes", introduced_table(recent_writes_line(*writes),
                                                               recent_writes_table(*writes)));
  if (const Table rows = reach_table(report); has_rows(rows))
    text += markdown_section("Your rules", table_as_markdown(rows) + '\n');
  if (report.has_own_exceptions)
    text += "<details><summary>" + counted(report.exceptions.size(), "exception") +
            "</summary>\n\n" + table_as_markdown(exceptions_table(report)) + "\n</details>\n\n";
  return text +
         markdown_section("Services that lack annotations", unannotated_as_markdown(scan, command));
}

// What `check` would print of these objects, with `before_counts` in front of its last part.
std::string findings_report(check::StoredReport scan, const ScanCommand& command,
                            const std::string& before_counts = {}) {
  const auto writer = writer_of(command, Listed::of_cluster);
  for (std::string& message : scan.failures)
    writer->add_failure({.file = {}, .message = std::move(message)});
  const std::string findings = writer->add(std::move(scan.report));
  return findings + before_counts + writer->end();
}

}  // namespace

std::string write_scan(ClusterReport report, const ScanCommand& command) {
  check::StoredReport& scan = report.scan;
  if (command.format != ReportFormat::json)  // Their findings say what Services would get.
    for (CheckResult& result : scan.report.results) result.patch.clear();
  for (std::string& message : scan.failures) tempo::redact_urls(message);
  NewerNotices().drop_repeats(scan.report);
  if (command.plans_upgrade || !has_readiness(command.format))
    return findings_report(std::move(scan), command);
  if (command.format != ReportFormat::json) group_leftovers(scan, command);
  if (command.format == ReportFormat::html) return scan_as_html(report, command);
  if (command.format == ReportFormat::json) {
    const std::string members = scan_members_as_json(report);
    std::string json = findings_report(std::move(scan), command);
    return json.insert(json.rfind("\n}"), members);
  }
  if (command.format == ReportFormat::markdown) {
    const std::string summary = summary_as_markdown(report, command);
    return summary + markdown_section("Findings", findings_report(std::move(scan), command));
  }
  const std::string services = unannotated_as_text(scan, command);
  const std::string summary = summary_as_text(report, command);
  return findings_report(std::move(scan), command, services) + summary;
}

}  // namespace tempo_admission::app
