// What the report of a scan has beyond that of `check`.
#include "app/command.hpp"
#include "app/report/report.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include "app/cluster_access.hpp"
#include "app/report/newer_notices.hpp"
#include "app/report/readiness_report.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"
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

std::string write_scan(check::StoredReport scan, const ScanCommand& command) {
  std::map<std::string, std::string> services;  // by the start of their line
  for (CheckResult& result : scan.report.results) {
    if (command.format != ReportFormat::json) result.patch.clear();  // what the webhook would add
    const auto found = std::ranges::find_if(result.findings, is_told_by_release);
    if (found == result.findings.end()) continue;
    const Diagnostic& what = found->finding.what;
    const std::string& release = scan.references.at(result.file).release;
    services[result.namespace_name + (release.empty() ? "" : '/' + release) +
             ": warning: missing annotations [" + what.code + "]; " +
             what.hint.substr(0, what.hint.find('\n')) + ' ' + kubectl_for(command.cluster) +
             " -n " + result.namespace_name + " patch service"] += ' ' + result.name;
  }
  NewerNotices().drop_repeats(scan.report);
  const auto writer = writer_of(command, Listed::of_cluster);
  for (std::string& message : scan.failures) {
    tempo::redact_urls(message);
    writer->add_failure({.file = {}, .message = std::move(message)});
  }
  std::string text = writer->add(std::move(scan.report));
  if (command.format == ReportFormat::text && !command.plans_upgrade)
    for (const auto& [start, names] : services)
      text += one_terminal_line(start + names + " --type=json --patch='[]'") + "\n\n";
  text += writer->end();
  if (!command.plans_upgrade) add_readiness(scan, command, text);
  return text;
}

}  // namespace tempo_admission::app
