#include "app/scan/scan_gauges.hpp"

#include <cstddef>
#include <map>
#include <mutex>
#include <set>
#include <string>
#include <utility>

#include "app/input_file.hpp"
#include "app/serve/metric_family.hpp"
#include "app/serve/worker_metrics.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::app {
namespace {

// Finding counts, keyed by severity and code. The empty code holds the total of a severity.
using FindingCounts = std::map<std::pair<std::string, std::string>, std::size_t>;

FindingCounts count_findings(const check::CheckResult& result) {
  FindingCounts counts;
  const auto count = [&counts](Severity level, const std::string& code, std::size_t number) {
    const char* severity = level == Severity::error ? "error" : "warning";
    counts[{severity, code}] += number;
    counts[{severity, ""}] += number;
  };
  for (const check::ReportedFinding& reported : result.findings) {
    const Diagnostic& diagnostic = reported.finding.what;
    // The list of findings has a maximum length. A finding with `omitted` counts those cut off.
    if (const auto& omitted = reported.finding.omitted) {
      std::map<Severity, std::size_t> without_code{{Severity::error, omitted->errors},
                                                   {Severity::warning, omitted->warnings}};
      for (const auto& [kind, number] : omitted->by_code) {
        count(kind.second, kind.first, number);
        without_code[kind.second] -= number;
      }
      // If the check stopped early, the counts are only lower bounds. To signal that, count one
      // warning under the code of this summary finding.
      if (omitted->is_cut) ++without_code[Severity::warning];
      for (const auto& [severity, number] : without_code) count(severity, diagnostic.code, number);
    } else {
      count(diagnostic.severity, diagnostic.code, 1);
    }
  }
  return counts;
}

// The label is `object_namespace`, because Prometheus already gives each target a `namespace`
// label.
void add_finding_gauges(MetricsPage& page, const check::CheckReport& report) {
  auto& sums = page.gauge("tempo_admission_scan_findings", "Findings in stored objects");
  auto& codes = page.gauge("tempo_admission_scan_finding_codes", "Findings of each code");
  for (const check::CheckResult& result : report.results) {
    for (const auto& [severity_and_code, count] : count_findings(result)) {
      const auto& [severity, code] = severity_and_code;
      if (count == 0) continue;
      Labels labels{{"object_namespace", result.namespace_name},
                    {"kind", result.kind},
                    {"object", result.name},
                    {"severity", severity}};
      if (!code.empty()) labels.emplace_back("code", code);
      add(code.empty() ? sums : codes, labels, count);
    }
  }
}

void add_startup_error_gauge(MetricsPage& page, const check::CheckReport& report) {
  auto& gauge = page.gauge("tempo_admission_scan_stops_tempo",
                           "1 if an error with this code keeps Tempo from starting");
  for (const check::CheckResult& result : report.results) {
    std::set<std::string> codes;
    for (const check::ReportedFinding& reported : result.findings)
      if (check::prevents_restart(reported)) codes.insert(reported.finding.what.code);
    for (const std::string& code : codes)
      add(gauge,
          {{"object_namespace", result.namespace_name},
           {"kind", result.kind},
           {"object", result.name},
           {"code", code}},
          1);
  }
}

}  // namespace

void ScanGauges::record_complete_scan(const check::CheckReport& report) {
  MetricsPage page;
  add_finding_gauges(page, report);
  add_startup_error_gauge(page, report);
  add(page.gauge("tempo_admission_scan_judged_objects", "Objects that a rule selects"), {},
      report.results.size());
  add(page.gauge("tempo_admission_scan_not_judged",
                 "Files and Services that look like Tempo's and were not judged"),
      {}, report.not_judged.size());
  add(page.gauge("tempo_admission_scan_last_complete_timestamp_seconds",
                 "When the last complete scan ended"),
      {}, now_in_seconds().time_since_epoch().count());
  const std::lock_guard lock(mutex_);
  is_complete_ = true;
  last_complete_scan_metrics_ = page.text();
}

void ScanGauges::record_failed_scan() {
  const std::lock_guard lock(mutex_);
  is_complete_ = false;
}

void ScanGauges::record_webhook_registrations(Registrations registrations) {
  const std::lock_guard lock(mutex_);
  registrations_ = std::move(registrations);
}

std::string ScanGauges::why_not_ready() const {
  const std::lock_guard lock(mutex_);
  return is_complete_.has_value() ? "" : "the first scan has not ended";
}

std::string ScanGauges::metrics() {
  const std::lock_guard lock(mutex_);
  MetricsPage page;
  add(page.gauge("tempo_admission_scan_complete",
                 "1 if the latest scan listed and judged everything"),
      {}, is_complete_.value_or(false));
  auto& registered = page.gauge("tempo_admission_scan_webhook_registered",
                                "1 if the webhook's configuration exists");
  for (const auto& [configuration, exists] : registrations_)
    add(registered, {{"configuration", configuration}}, exists);
  writes_.add_to(page);
  return last_complete_scan_metrics_ + page.text();
}

}  // namespace tempo_admission::app
