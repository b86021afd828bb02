#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <nlohmann/json.hpp>

#include "app/report/report.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::app::upgrade_report_test {
namespace {

using testing::HasSubstr;
using testing::Not;

const Upgrade upgrade{"2.10", "3.0"};

ReportedFinding finding(const std::string& message, bool rejects, const std::string& code) {
  ReportedFinding found;
  found.finding.what.code = code;
  found.finding.what.message = message;
  found.finding.what.hint = "do this\nand that";
  found.finding.what.tempo_rejects = rejects;
  found.in_file = Position{4, 7};
  return found;
}

CheckReport report() {
  CheckReport all;
  CheckResult& result = all.results.emplace_back();
  result.file = "a.yaml";
  result.kind = "ConfigMap";
  result.namespace_name = "tempo";
  result.name = "config";
  result.findings = {finding("no compactor", true, "a"), finding("odd", false, "b"),
                     finding("more bytes", false, std::string(code::config_changed_default.code))};
  result.findings[0].after_fix = FixOutcome::fixed;
  return all;
}

TEST(UpgradeReport, SaysWhatBreaksAndWhatChanges) {
  EXPECT_EQ(write_upgrade(report(), upgrade, ReportFormat::markdown),
            "# From Tempo 2.10 to 3.0\n\n"
            "## ConfigMap tempo/config (a.yaml:1)\n\n"
            "Breaks:\n\n- a.yaml:4:7: no compactor; do this (--fix can do this)\n\n"
            "Changes:\n\n- a.yaml:4:7: more bytes; do this\n\n"
            "1 error for Tempo 3.0, 1 change.\n"
            "With --fix --tempo-version 3.0 in place of --upgrade 3.0, check fixes 1 of them.\n");
}

TEST(UpgradeReport, DoesNotCountAnUnknownEffectAsALoss) {
  auto all = report();
  all.results[0].findings.push_back(finding("may move", false, "change/not-known"));
  EXPECT_THAT(write_upgrade(all, upgrade, ReportFormat::text),
              HasSubstr("1 change, 1 unknown effect on stored traces.\n"));
  all.results[0].findings.push_back(finding("moves", false, "change/loses-traces"));
  EXPECT_THAT(write_upgrade(all, upgrade, ReportFormat::text),
              HasSubstr("1 change, 1 way to lose traces, 1 unknown effect on stored traces.\n"));
}

TEST(UpgradeReport, NamesWhatRunsNow) {
  auto all = report();
  all.results.front().upgraded_from = tempo::Version::v2_9;
  EXPECT_THAT(write_upgrade(all, upgrade, ReportFormat::text), HasSubstr("From Tempo 2.9 to 3.0"));
  all.results.emplace_back().upgraded_from = tempo::Version::v2_10;
  EXPECT_THAT(write_upgrade(all, upgrade, ReportFormat::text),
              HasSubstr("From Tempo 2.9 and 2.10 to 3.0"));
}

TEST(UpgradeReport, HasNoMarksAsText) {
  EXPECT_THAT(write_upgrade(report(), upgrade, ReportFormat::text), Not(HasSubstr("#")));
}

TEST(UpgradeReport, SaysWhereNothingChanges) {
  auto all = report();
  all.results.front().findings.clear();
  all.results.front().tempo_accepts = true;
  EXPECT_THAT(write_upgrade(all, upgrade, ReportFormat::text),
              HasSubstr("Nothing that was judged breaks"));
}

TEST(UpgradeReport, NamesWhatWasNotJudged) {
  CheckReport all;
  all.not_judged.push_back({.file = "a",
                            .kind = "ConfigMap",
                            .namespace_name = "n",
                            .name = "x",
                            .key = "tempo.yaml",
                            .reason = "no label"});
  EXPECT_THAT(write_upgrade(all, upgrade, ReportFormat::text),
              HasSubstr("\n- ConfigMap n/x (a:1): tempo.yaml: no label\n"));
}

TEST(UpgradeReport, ListsTheSameAsJson) {
  const auto json = nlohmann::json::parse(write_upgrade(report(), upgrade, ReportFormat::json));
  EXPECT_EQ(json["to"], "3.0");
  const auto& object = json["objects"][0];
  EXPECT_EQ(object["breaks"].size(), 1U);
  EXPECT_EQ(object["breaks"][0]["fixable"], true);
  EXPECT_EQ(object["changes"][0]["line"], 4);
}

TEST(UpgradeReport, DoesNotCallACommentAFix) {
  auto all = report();
  all.results[0].findings[0].after_fix = FixOutcome::commented_out;
  const auto page = write_upgrade(all, upgrade, ReportFormat::text);
  EXPECT_THAT(page, HasSubstr("do this (--fix only comments it out)\n"));
  EXPECT_THAT(page, HasSubstr("fixes none of them.\nIt comments out 1 setting,"));
}

TEST(UpgradeReport, SaysThatAListWasCut) {
  auto all = report();
  all.results[0].findings.push_back(finding("and more", false, "tenants/more-findings"));
  EXPECT_THAT(write_upgrade(all, upgrade, ReportFormat::text), HasSubstr("too many findings"));
}

}  // namespace
}  // namespace tempo_admission::app::upgrade_report_test
