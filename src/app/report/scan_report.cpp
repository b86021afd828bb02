// What the report of a scan has beyond that of `check`.
#include "app/command.hpp"
#include "app/report/report.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>
#include "app/cluster_access.hpp"
#include "app/report/newer_notices.hpp"
#include "app/report/readiness_report.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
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
};

std::string text_of_release(const std::string& start, const Unannotated& services) {
  const ShellCommand patch = services.patch.with({"--type=json"}).add_assignment("--patch", "[]");
  std::string text = one_terminal_line(start + ' ' + patch.text()) + '\n';
  for (const auto& [annotations, names] : services.by_annotations)
    text += one_terminal_line("  + " + annotations + " on " + joined(names)) + '\n';
  return text + '\n';
}

}  // namespace

std::string write_scan(check::StoredReport scan, const ScanCommand& command) {
  std::map<std::string, Unannotated> services;  // by the start of their line
  for (CheckResult& result : scan.report.results) {
    if (command.format != ReportFormat::json) result.patch.clear();  // what the webhook would add
    const auto found = std::ranges::find_if(result.findings, is_told_by_release);
    if (found == result.findings.end()) continue;
    const Diagnostic& what = found->finding.what;
    const std::string& release = scan.references.at(result.file).release;
    const std::string start = result.namespace_name + (release.empty() ? "" : '/' + release) +
                              ": warning: missing annotations [" + what.code + "]; " +
                              what.hint.substr(0, what.hint.find('\n'));
    const ShellCommand patch =
        kubectl_for(command.cluster).add({"-n", result.namespace_name, "patch", "service"});
    Unannotated& of_release = services.try_emplace(start, Unannotated{patch}).first->second;
    of_release.patch.add({result.name});
    of_release.by_annotations[found->finding.missing].push_back(result.name);
  }
  NewerNotices().drop_repeats(scan.report);
  const auto writer = writer_of(command, Listed::of_cluster);
  for (std::string& message : scan.failures) {
    tempo::redact_urls(message);
    writer->add_failure({.file = {}, .message = std::move(message)});
  }
  std::string text = writer->add(std::move(scan.report));
  if (command.format == ReportFormat::text && !command.plans_upgrade)
    for (const auto& [start, of_release] : services) text += text_of_release(start, of_release);
  text += writer->end();
  if (!command.plans_upgrade) add_readiness(scan, command, text);
  return text;
}

}  // namespace tempo_admission::app
