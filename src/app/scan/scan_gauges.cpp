#include "app/scan/scan_gauges.hpp"

#include <cstddef>
#include <map>
#include <utility>

#include "app/input_file.hpp"
#include "app/serve/metric_family.hpp"

namespace tempo_admission::app {
namespace {

// Prometheus gives each target a label `namespace`, so that of the object has another name.
void add_finding_gauges(MetricsPage& page, const check::CheckReport& report) {
  auto& sums = page.gauge("tempo_admission_scan_findings", "Findings in stored objects");
  auto& codes = page.gauge("tempo_admission_scan_finding_codes", "Findings of each code");
  for (const check::CheckResult& result : report.results) {
    // By severity and code; the empty code has the sum.
    std::map<std::pair<std::string, std::string>, std::size_t> counts;
    for (const check::ReportedFinding& found : result.findings) {
      const auto& omitted = found.finding.omitted;  // it counts those beyond the cap
      const bool is_error = found.finding.what.severity == Severity::error;
      for (const std::string& code : {std::string(), found.finding.what.code}) {
        counts[{"error", code}] += omitted ? omitted->errors : (is_error ? 1U : 0U);
        counts[{"warning", code}] += omitted ? omitted->warnings : (is_error ? 0U : 1U);
      }
    }
    for (const auto& [what, count] : counts) {
      if (count == 0) continue;
      Labels labels{{"object_namespace", result.namespace_name},
                    {"kind", result.kind},
                    {"object", result.name},
                    {"severity", what.first}};
      if (!what.second.empty()) labels.emplace_back("code", what.second);
      add(what.second.empty() ? sums : codes, labels, count);
    }
  }
}

}  // namespace

void ScanGauges::show(const check::CheckReport& complete) {
  MetricsPage page;
  add_finding_gauges(page, complete);
  add(page.gauge("tempo_admission_scan_judged_objects", "Objects that a rule selects"), {},
      complete.results.size());
  add(page.gauge("tempo_admission_scan_not_judged",
                 "Files and Services that look like Tempo's and were not judged"),
      {}, complete.not_judged.size());
  add(page.gauge("tempo_admission_scan_last_complete_timestamp_seconds",
                 "When the last complete scan ended"),
      {}, now_in_seconds().time_since_epoch().count());
  const std::lock_guard lock(mutex_);
  is_complete_ = true;
  of_last_complete_ = page.text();
}

void ScanGauges::show_failure() {
  const std::lock_guard lock(mutex_);
  is_complete_ = false;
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
  return of_last_complete_ + page.text();
}

}  // namespace tempo_admission::app
