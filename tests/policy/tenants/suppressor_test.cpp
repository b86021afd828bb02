#include "policy/tenants/suppressor.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::policy::suppressor_test {
namespace {

Model model_without(std::string code) {
  Model model;
  model.suppressions = {
      {.code = std::move(code), .tenants = {"team-a"}, .reason = "it is meant so", .until = {}}};
  return model;
}

Finding found(std::string code, std::string tenant) {
  Finding finding;
  finding.what.code = std::move(code);
  finding.what.tenant_name = std::move(tenant);
  return finding;
}

TEST(Suppressor, TakesWhatThePolicyHasTurnedOff) {
  const auto model = model_without("a/b");
  Suppressor suppressor(model, std::nullopt);
  EXPECT_TRUE(suppressor.takes(found("a/b", "team-a")));
  EXPECT_FALSE(suppressor.takes(found("a/b", "team-b")));
  EXPECT_FALSE(suppressor.takes(found("a/c", "team-a")));
  Decision decision;
  suppressor.hand_over(decision);
  ASSERT_EQ(decision.suppressed.size(), 1U);
  EXPECT_EQ(decision.suppressed[0].reason, "it is meant so");
  EXPECT_EQ(decision.suppressed_count, 1U);
}

TEST(Suppressor, NeverTakesWhatStopsTempo) {
  const auto model = model_without("a/b");
  Suppressor suppressor(model, std::nullopt);
  auto refused = found("a/b", "team-a");
  refused.what.tempo_rejects = true;
  EXPECT_FALSE(suppressor.takes(refused));
}

TEST(Suppressor, CountsMoreThanItKeeps) {
  const auto model = model_without("a/b");
  Suppressor suppressor(model, std::nullopt);
  for (int i = 0; i < 101; ++i) EXPECT_TRUE(suppressor.takes(found("a/b", "team-a")));
  Decision decision;
  suppressor.hand_over(decision);
  EXPECT_EQ(decision.suppressed.size(), 100U);
  EXPECT_EQ(decision.suppressed_count, 101U);
}

}  // namespace
}  // namespace tempo_admission::policy::suppressor_test
