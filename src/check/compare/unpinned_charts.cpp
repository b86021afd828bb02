#include "check/compare/unpinned_charts.hpp"

#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>
#include "check/engine.hpp"
#include "check/judge/gaps.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {
namespace {

using ReleasePlaces = std::set<std::string>;

// Identifies a finding across versions of the chart, for which its wording differs.
using VersionlessIdentity = std::tuple<std::string, Position, std::string, std::string>;

bool is_about_unknown_field(const Diagnostic& problem) {
  return is_newer_field(problem.code) ||
         is_one_of(problem.code,
                   {code::config_unknown_field.code, code::overrides_unknown_field.code});
}

VersionlessIdentity versionless_identity(const CheckResult& result,
                                         const ReportedFinding& reported) {
  const Diagnostic& problem = reported.finding.what;
  return {file_of(result, reported), reported.place().value_or(Position{result.line, 0}),
          is_about_unknown_field(problem) ? "unknown field" : problem.code, problem.tenant_name};
}

// Returns the unpinned releases that have the finding. It lists none if there is only one release.
ReleasePlaces unpinned_releases_with(const ReportedFinding& reported,
                                     const ReleasePlaces& unpinned) {
  if (reported.installations.empty()) return unpinned;
  ReleasePlaces places;
  for (const std::string& place : reported.installations)
    if (unpinned.contains(place)) places.insert(place);
  return places;
}

// Returns true for a warning whose message and hint are about the chart or the Tempo that fits the
// values best. The newest ones may reject what such a hint advises.
bool is_warning_for_best_fit(const ReportedFinding& reported) {
  const Diagnostic& problem = reported.finding.what;
  return problem.severity == Severity::warning && !problem.is_outage() && !reported.is_fixable() &&
         (problem.code == code::values_ignored_key.code || problem.is_of_some_versions);
}

void drop_warnings_for_best_fit(const ReleasePlaces& unpinned, CheckResult& result) {
  for (ReportedFinding& reported : std::exchange(result.findings, {})) {
    if (is_warning_for_best_fit(reported)) {
      std::erase_if(reported.installations, [&](auto& place) { return unpinned.contains(place); });
      if (reported.installations.empty()) continue;
    }
    result.findings.push_back(std::move(reported));
  }
}

// Withdraws the advice to rename an unknown field if the newest Tempo gives other advice, because
// it has no field of that name.
void drop_renames_to_removed_fields(CheckReport& newest, const ReleasePlaces& unpinned,
                                    CheckReport& report) {
  std::map<VersionlessIdentity, const Diagnostic*> newest_problems;
  for (CheckResult& result : newest.results)
    for_each_finding(result, [&](const ReportedFinding& reported) {
      if (is_about_unknown_field(reported.finding.what) &&
          !unpinned_releases_with(reported, unpinned).empty())
        newest_problems[versionless_identity(result, reported)] = &reported.finding.what;
    });
  for (CheckResult& result : report.results)
    for (ReportedFinding& reported : result.findings) {
      Diagnostic& problem = reported.finding.what;
      if (problem.edits.empty() || problem.correction.empty()) continue;
      const auto found = newest_problems.find(versionless_identity(result, reported));
      if (found == newest_problems.end() || found->second->correction == problem.correction)
        continue;
      const std::string& hint = found->second->hint;
      problem.hint = hint.empty() ? "remove it, or pin the chart's version" : hint;
      problem.correction.clear();
      problem.edits.clear();
      reported.edits_in_file.clear();
    }
}

// Adds the findings for the newest charts to a report.
class NewestFindings {
 public:
  NewestFindings(const ReleasePlaces& unpinned, const policy::FindingCollector& collector,
                 CheckReport& report)
      : unpinned_(unpinned), collector_(collector), report_(report) {
    for (CheckResult& result : report.results)
      for_each_finding(result, [&](const ReportedFinding& reported) {
        known_[versionless_identity(result, reported)].merge(
            unpinned_releases_with(reported, unpinned));
      });
  }

  void add(const CheckResult& newest, ReportedFinding reported) {
    ReleasePlaces places = unpinned_releases_with(reported, unpinned_);
    const auto identity = versionless_identity(newest, reported);
    for (const std::string& place : known_[identity]) places.erase(place);
    if (places.empty()) return;
    if (!reported.installations.empty())
      reported.installations.assign(places.begin(), places.end());
    downgrade_to_warning(reported);
    const auto subject = [](const CheckResult& result) {
      return std::tie(result.file, result.line, result.name);
    };
    CheckResult& result = find_or_add_result(newest, subject, report_);
    reported.file = file_of(newest, reported);
    if (!collector_.add(std::move(reported), result)) return;
    // The policy's `severity` must not make an error of the guess either.
    downgrade_to_warning(result.findings.back());
  }

 private:
  const ReleasePlaces& unpinned_;
  const policy::FindingCollector& collector_;
  CheckReport& report_;
  std::map<VersionlessIdentity, ReleasePlaces> known_;  // the releases that have each finding
};

}  // namespace

void report_findings_for_newest_charts(const policy::Policy& policy, const CheckOptions& options,
                                       std::vector<NamedText> texts, CheckRun& run) {
  CheckOptions for_newest = options;
  for_newest.assumes_newest_charts = true;
  for_newest.include_installation_parts = false;
  CheckRun newest = check_texts(policy, for_newest, std::move(texts));
  run.notes = std::move(newest.notes);
  run.report.installations = std::move(newest.report.installations);
  run.report.not_judged = std::move(newest.report.not_judged);

  for (CheckResult& result : run.report.results)
    drop_warnings_for_best_fit(run.unpinned_releases, result);
  drop_renames_to_removed_fields(newest.report, run.unpinned_releases, run.report);
  const policy::FindingCollector collector(policy.model(), options.now);
  NewestFindings findings(run.unpinned_releases, collector, run.report);
  for (CheckResult& result : newest.report.results)
    for_each_finding(result, [&](const ReportedFinding& found) { findings.add(result, found); });
}

}  // namespace tempo_admission::check
