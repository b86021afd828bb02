#include "check/compare/unpinned_images.hpp"

#include <algorithm>
#include <map>
#include <span>
#include <utility>
#include "check/judge/upgrade_start.hpp"
#include "check/resolve/listing.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::check {

void report_unpinned_images(const CheckOptions& options, const CheckForVersion& check_for_version,
                            const policy::FindingCollector& collector, CheckReport& report) {
  std::map<tempo::Version, CheckReport> reports;
  for (const discovery::Installation* one : options.installations) {
    const auto is_read = [one](const CheckResult& result) {
      return installation_reads_file(*one, result);
    };
    const auto runs = [&](tempo::Version minor) {
      if (!reports.contains(minor)) reports[minor] = check_for_version(newest_patch_of(minor));
      return std::ranges::none_of(reports[minor].results, [&](const CheckResult& result) {
        return result.tempo_runs == false && is_read(result);
      });
    };
    const discovery::WorkloadContainer* reader = find_unpinned_container(*one);
    const auto result = std::ranges::find_if(report.results, is_read);
    if (reader == nullptr || options.tempo.version || result == report.results.end()) continue;
    const std::span minors(tempo::known_versions.begin(),
                           std::ranges::upper_bound(tempo::known_versions, version_of_latest));
    const auto working = std::find_if(minors.rbegin(), minors.rend(), runs);
    if (working == minors.rbegin() || working == minors.rend()) continue;
    ReportedFinding found;
    found.finding = {
        "check", policy::Mode::warn, {}, unpinned_image_diagnostic({}, newest_patch_of(*working))};
    found.file = reader->place.file;
    found.in_file = Position{reader->place.line, 1};
    if (options.installations.size() > 1) found.installations = {one->place.text()};
    // It comes first, because it explains the others.
    auto& findings = result->findings;
    if (collector.add(std::move(found), *result))
      std::rotate(findings.begin(), findings.end() - 1, findings.end());
  }
}

}  // namespace tempo_admission::check
