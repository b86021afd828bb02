// What the report of a scan has beyond that of `check`.
#include "app/report/report.hpp"
#include "tempo_admission/base/clean_text.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::app {

std::string write_scan(check::StoredReport scan, const ScanCommand& command) {
  const auto new_writer = [&] {
    return writer_of(command.format, command.fail_on, Listed::with_findings, command.colour);
  };
  if (command.format != ReportFormat::json)  // there, `patch` is what the webhook would add
    for (CheckResult& result : scan.report.results) result.patch.clear();
  const auto writer = command.plans_upgrade ? upgrade_writer(command) : new_writer();
  std::string text = writer->add(scan.report);
  if (command.format != ReportFormat::text || command.plans_upgrade) return text + writer->end();
  // Before the webhook enforces, every Service lacks annotations, so a release gets one line.
  std::map<std::string, std::string> services;  // by the start of their line
  for (CheckResult& result : scan.report.results) {
    const std::string& release = scan.references.at(result.file).release;
    std::erase_if(result.findings, [&](const ReportedFinding& found) {
      const Diagnostic& what = found.finding.what;
      if (what.code != code::service_missing_annotation.code || what.severity == Severity::error)
        return false;
      services[result.namespace_name + (release.empty() ? "" : '/' + release) +
               ": warning: missing annotations [" + what.code + "]; " +
               what.hint.substr(0, what.hint.find('\n')) + " kubectl -n " + result.namespace_name +
               " patch service"] += ' ' + result.name;
      return true;
    });
  }
  text = new_writer()->add(std::move(scan.report));  // the first writer has counted them all
  for (const auto& [start, names] : services)
    text += one_terminal_line(start + names + " --type=json --patch='[]'") + "\n\n";
  return text + writer->end();
}

}  // namespace tempo_admission::app
