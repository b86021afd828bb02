#include "check/fix/upgrade_plan.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

namespace tempo_admission::check::upgrade_plan_test {
namespace {

using testing::ElementsAre;
using Findings = std::vector<ReportedFinding>;

ReportedFinding error(const char* code, const char* path, const std::string& inserted = {}) {
  ReportedFinding found;
  found.finding.what.code = code;
  found.finding.what.path = path;
  found.finding.what.position = {1, 1};
  found.finding.what.tempo_rejects = true;
  if (!inserted.empty()) found.finding.what.edits.push_back({{1, 1}, {1, 1}, inserted});
  return found;
}

CheckReport report_of(Findings findings) {
  CheckReport report;
  report.results.emplace_back().findings = std::move(findings);
  report.results.back().upgraded_from = tempo::Version::v2_10;
  return report;
}

std::vector<FixOutcome> outcomes(Findings before, Findings after) {
  auto report = report_of(std::move(before));
  note_fix_outcomes_and_uncovered_errors(report_of(std::move(after)), report);
  std::vector<FixOutcome> all;
  for (const auto& found : report.results[0].findings) all.push_back(found.after_fix);
  return all;
}

TEST(FixOutcomes, DependOnWhatIsLeftAndNotOnEdits) {
  EXPECT_THAT(outcomes({error("a", "x"), error("a", "y", "z")}, {error("a", "y", "z")}),
              ElementsAre(FixOutcome::fixed, FixOutcome::left));
}

TEST(FixOutcomes, KeepCommentsApartFromFixes) {
  EXPECT_THAT(outcomes({error("a", "x", "# tempo-admission: move it")}, {}),
              ElementsAre(FixOutcome::commented_out));
}

TEST(FixOutcomes, FollowAFindingToItsNewPath) {
  EXPECT_THAT(outcomes({error("a", "x_y")}, {error("a", "x.y")}), ElementsAre(FixOutcome::left));
}

TEST(FixOutcomes, IncludeErrorsThatAFixUncovers) {
  EXPECT_THAT(outcomes({error("a", "x", "z")}, {error("b", "y")}),
              ElementsAre(FixOutcome::fixed, FixOutcome::left));
}

TEST(NewFindings, AreThoseThatTheRunningVersionLacks) {
  auto report = report_of({error("a", "x"), error("a", "y")});
  note_new_findings(report_of({error("a", "x")}), tempo::Version::v2_10, report);
  note_new_findings({}, tempo::Version::v2_9, report);
  EXPECT_FALSE(report.results[0].findings[0].is_new);
  EXPECT_TRUE(report.results[0].findings[1].is_new);
}

}  // namespace
}  // namespace tempo_admission::check::upgrade_plan_test
