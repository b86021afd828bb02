#include "tempo_admission/policy/finding_collector.hpp"

#include <gtest/gtest.h>
#include <optional>
#include <string>
#include <utility>

#include "policy/model/model.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy::finding_collector_test {
namespace {

class Collector : public testing::Test {
 protected:
  Collector() {
    model_.severities = {{"a/b", Severity::warning}, {"a/c", Severity::error}};
    for (const char* code : {"a/b", "change/loses-traces"})
      model_.suppressions.push_back(
          {.code = code, .tenants = {"team-a"}, .reason = "it is meant so", .until = {}});
  }

  static Finding found(std::string code, std::string tenant) {
    Finding finding;
    finding.what.code = std::move(code);
    finding.what.tenant_name = std::move(tenant);
    return finding;
  }

  Model model_;
  FindingCollector collector_{model_, std::nullopt};
  Decision decision_;
};

TEST_F(Collector, SuppressesOneCodeOfOneTenant) {
  EXPECT_FALSE(collector_.add(found("a/b", "team-a"), decision_));
  EXPECT_TRUE(collector_.add(found("a/b", "team-b"), decision_));
  EXPECT_TRUE(collector_.add(found("a/c", "team-a"), decision_));
  ASSERT_EQ(decision_.suppressed.size(), 1U);
  EXPECT_EQ(decision_.suppressed[0].reason, "it is meant so");
  EXPECT_EQ(decision_.suppressed_count, 1U);
  EXPECT_EQ(decision_.findings.at(0).what.severity, Severity::warning);
}

TEST_F(Collector, KeepsWhatStopsTempoAnError) {
  Finding refused = found("a/b", "team-a");
  refused.what.tempo_rejects = true;
  ASSERT_TRUE(collector_.add(refused, decision_));
  EXPECT_EQ(decision_.findings.at(0).what.severity, Severity::error);
}

TEST_F(Collector, SuppressesALossOnlyByItsConfirmation) {
  const Finding loss = found("change/loses-traces", "team-a");
  EXPECT_TRUE(collector_.add(loss, decision_));
  EXPECT_FALSE(collector_.add(loss, decision_, {.confirmation = &model_.suppressions.back()}));
}

TEST_F(Collector, CountsMoreSuppressedFindingsThanItLists) {
  for (int i = 0; i < 101; ++i) collector_.add(found("a/b", "team-a"), decision_);
  EXPECT_EQ(decision_.suppressed.size(), 100U);
  EXPECT_EQ(decision_.suppressed_count, 101U);
}

}  // namespace
}  // namespace tempo_admission::policy::finding_collector_test
