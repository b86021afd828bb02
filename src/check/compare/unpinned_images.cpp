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

void report_unpinned_images(const CheckOptions& options,
                            const CheckForVersion& check_for_tempo_version,
                            const policy::FindingCollector& collector, CheckReport& report) {
  std::map<tempo::Version, CheckReport> reports;
  for (const discovery::Installation* installation : options.installations) {
    const auto is_own_file = [installation](const CheckResult& result) {
      return installation_reads_file(*installation, result);
    };
    const auto runs_with_version = [&](tempo::Version minor) {
      if (!reports.contains(minor))
        reports[minor] = check_for_tempo_version(newest_patch_of(minor));
      return std::ranges::none_of(reports[minor].results, [&](const CheckResult& result) {
        return result.tempo_runs == false && is_own_file(result);
      });
    };
    const discovery::WorkloadContainer* reader = find_container_with_unpinned_image(*installation);
    const auto result = std::ranges::find_if(report.results, is_own_file);
    if (reader == nullptr || options.tempo.version || result == report.results.end()) continue;
    const std::span minors(tempo::known_versions.begin(),
                           std::ranges::upper_bound(tempo::known_versions, version_of_latest));
    const auto working = std::find_if(minors.rbegin(), minors.rend(), runs_with_version);
    if (working == minors.rbegin() || working == minors.rend()) continue;
    ReportedFinding reported;
    reported.finding = {
        "check", policy::Mode::warn, {}, unpinned_image_diagnostic({}, newest_patch_of(*working))};
    reported.file = reader->place.file;
    reported.in_file = Position{reader->place.line, 1};
    if (options.installations.size() > 1) reported.installations = {installation->place.text()};
    // Move the warning to the front, because it explains the other findings.
    auto& findings = result->findings;
    if (collector.add(std::move(reported), *result))
      std::rotate(findings.begin(), findings.end() - 1, findings.end());
  }
}

}  // namespace tempo_admission::check
