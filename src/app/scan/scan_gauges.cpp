#include "app/scan/scan_gauges.hpp"

#include <prometheus/text_serializer.h>

#include <cstddef>
#include <map>
#include <utility>

#include "app/input_file.hpp"
#include "app/serve/metric_family.hpp"

namespace tempo_admission::app {
namespace {

prometheus::MetricFamily scan_gauge(const std::string& name, std::string help, auto value) {
  auto family = gauge_family("tempo_admission_scan_" + name, std::move(help));
  add(family, {}, static_cast<double>(value));
  return family;
}

// Prometheus gives each target a label `namespace`, so that of the object has another name.
std::vector<prometheus::MetricFamily> finding_gauges(const check::CheckReport& report) {
  std::vector both{gauge_family("tempo_admission_scan_findings", "Findings in stored objects"),
                   gauge_family("tempo_admission_scan_finding_codes", "Findings of each code")};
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
      add(both[what.second.empty() ? 0 : 1],
          {{"object_namespace", result.namespace_name},
           {"kind", result.kind},
           {"object", result.name},
           {"severity", what.first}},
          static_cast<double>(count));
      if (!what.second.empty()) both[1].metric.back().label.push_back({"code", what.second});
    }
  }
  return both;
}

}  // namespace

void ScanGauges::show(const check::CheckReport& complete) {
  const std::vector totals{
      scan_gauge("judged_objects", "Objects that a rule selects", complete.results.size()),
      scan_gauge("not_judged", "Files and Services that look like Tempo's and were not judged",
                 complete.not_judged.size()),
      scan_gauge("last_complete_timestamp_seconds", "When the last complete scan ended",
                 now_in_seconds().time_since_epoch().count())};
  auto families = finding_gauges(complete);
  families.insert(families.end(), totals.begin(), totals.end());
  const std::lock_guard lock(mutex_);
  is_complete_ = true;
  of_last_complete_ = std::move(families);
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
  auto families = of_last_complete_;
  families.push_back(scan_gauge("complete", "1 if the latest scan listed and judged everything",
                                is_complete_.value_or(false)));
  return prometheus::TextSerializer().Serialize(families);
}

}  // namespace tempo_admission::app
