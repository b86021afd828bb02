#include "policy/verdict/tenant_findings.hpp"
#include "policy/answer/conclusion.hpp"

#include <gmock/gmock.h>
#include <stdexcept>

namespace tempo_admission::policy::tenant_findings_test {
namespace {

Diagnostic what(std::string code, Severity severity, bool tempo_rejects = false) {
  Diagnostic diagnostic;
  diagnostic.code = std::move(code);
  diagnostic.severity = severity;
  diagnostic.message = "m";
  diagnostic.tempo_rejects = tempo_rejects;
  return diagnostic;
}

std::vector<Finding> closed(TenantFindings& findings) {
  return std::move(findings).close().findings;
}

class Cap : public testing::Test {
 protected:
  Model model;
  TextRule rule;
  TenantFindings findings{FindingCollector(model, std::nullopt), rule};

  void note(int count, const std::string& code, Severity severity, bool tempo_rejects = false) {
    for (int i = 0; i < count; ++i) findings.note("k", what(code, severity, tempo_rejects));
  }

  static long count(const std::vector<Finding>& all, std::string_view code) {
    return std::count_if(all.begin(), all.end(),
                         [&](const auto& f) { return f.what.code == code; });
  }
};

TEST_F(Cap, KeepsAHundredWithoutAWord) {
  note(100, "a/w", Severity::warning);
  EXPECT_THAT(closed(findings), testing::SizeIs(100));
}

TEST_F(Cap, IsLiftedForThoseWhoFixEverything) {
  TenantFindings all(FindingCollector(model, std::nullopt), rule, 1000);
  for (int i = 0; i < 300; ++i) all.note("k", what("a/w", Severity::warning, false));
  EXPECT_THAT(closed(all), testing::SizeIs(300));
}

TEST_F(Cap, IsReportedWhereWarningsAloneReachIt) {
  note(103, "a/w", Severity::warning);
  EXPECT_EQ(closed(findings).back().what.message, "and 3 more findings");
}

TEST_F(Cap, DropsWarningsFirstAndCountsThem) {
  note(60, "a/w", Severity::warning);
  note(60, "a/e", Severity::error);
  const auto all = closed(findings);
  EXPECT_EQ(count(all, "a/e"), 60);
  EXPECT_EQ(count(all, "a/w"), 40);
  EXPECT_EQ(all.back().what.message, "and 20 more findings");
}

TEST_F(Cap, KeepsEverythingThatTempoRefuses) {
  note(50, "a/e", Severity::error);
  note(150, "a/t", Severity::error, true);
  const auto all = closed(findings);
  EXPECT_EQ(count(all, "a/t"), 150);
  EXPECT_EQ(count(all, "a/e"), 0);
}

TEST_F(Cap, LetsNoOldFaultThatStopsTempoDisplaceAnError) {
  for (int i = 0; i < 150; ++i)
    findings.note("k", what("a/t", Severity::error, true), {Evidence::old});
  note(1, "a/e", Severity::error);
  EXPECT_EQ(count(closed(findings), "a/e"), 1);
}

TEST_F(Cap, SparesEveryLoss) {
  note(150, "a/e", Severity::error);
  note(3, "change/loses-traces", Severity::warning);
  EXPECT_EQ(count(closed(findings), "change/loses-traces"), 3);
}

TEST_F(Cap, FailsTheReviewForAFindingThatComesTooLate) {
  closed(findings);
  EXPECT_THROW(note(1, "a/e", Severity::error), std::logic_error);
}

TEST_F(Cap, AddsWhatOthersCounted) {
  note(1, "a/w", Severity::warning);
  tempo::FileResult result;
  result.more_diagnostics = 7;
  Effort effort(100);
  findings.note_unlisted("key", result, effort, [](const auto&) { return false; });
  EXPECT_EQ(closed(findings).back().what.message, "and 7 more findings");
}

TEST_F(Cap, TellsAnOldFaultAsAWarning) {
  findings.note("k", what("a/t", Severity::error, true), {Evidence::old});
  const auto all = closed(findings);
  EXPECT_EQ(all[0].what.severity, Severity::warning);
  EXPECT_TRUE(all[0].what.tempo_rejects);
}

TEST_F(Cap, SaysThatAFaultIsOldInFrontOfABlockToPaste) {
  auto old = what("a/e", Severity::error);
  old.hint = "the same:\na: 1\n";
  findings.note("k", old, {Evidence::old});
  ReviewResult merged;
  append_rule_result({.hit = {}, .weighed = std::move(findings).close()}, merged);
  const auto& all = merged.findings;
  EXPECT_EQ(all.front().what.hint, "it was already present before this change; the same:\na: 1\n");
  EXPECT_EQ(all.front().what.severity, Severity::warning);
}

}  // namespace
}  // namespace tempo_admission::policy::tenant_findings_test
