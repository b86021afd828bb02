#include "policy/model/model.hpp"

#include <gmock/gmock.h>

#include "policy/review.hpp"

namespace tempo_admission::policy::suppression_test {
namespace {

using std::chrono::days;
using std::chrono::seconds;
using std::chrono::sys_days;
using testing::ElementsAre;
using testing::IsEmpty;

constexpr sys_days last_day = std::chrono::year{2027} / 3 / 31;

std::vector<Suppression> one_for(std::vector<std::string> tenants) {
  return {{.code = "a/b", .tenants = std::move(tenants), .reason = "why", .until = last_day}};
}

TEST(Suppression, HoldsUntilTheEndOfItsLastDay) {
  const auto one = one_for({}).front();
  EXPECT_FALSE(one.has_expired(last_day));
  EXPECT_FALSE(one.has_expired(last_day + days(1) - seconds(1)));
  EXPECT_TRUE(one.has_expired(last_day + days(1)));
  EXPECT_TRUE(one.has_expired(std::nullopt));
  EXPECT_FALSE((Suppression{.code = "a/b", .tenants = {}, .reason = "why", .until = {}})
                   .has_expired(std::nullopt));
}

TEST(Suppression, IsForItsCodeAndTenants) {
  const auto is_found = [](const std::vector<Suppression>& all, const char* code,
                           std::string_view tenant) {
    return find_suppression(all, code, {tenant}, last_day) != nullptr;
  };
  EXPECT_TRUE(is_found(one_for({}), "a/b", ""));
  EXPECT_TRUE(is_found(one_for({}), "a/b", "x"));
  EXPECT_FALSE(is_found(one_for({}), "a/c", "x"));
  EXPECT_TRUE(is_found(one_for({"x", "team-*"}), "a/b", "team-a"));
  EXPECT_FALSE(is_found(one_for({"team-*"}), "a/b", "x"));
  EXPECT_FALSE(is_found(one_for({"*"}), "a/b", ""));
}

constexpr std::string_view text = R"(
mode: enforce
severity: {overrides/foreign-org-id: error}
suppressions:
- {code: overrides/foreign-org-id, tenants: ["team-*"], reason: one Mimir, until: 2027-03-31}
tenants:
- {name: r, selector: {}, key: overrides.yaml, format: overrides}
)";

// Two tenants whose metrics go elsewhere: one is meant by the policy.
Decision decide_on(std::string_view rest, std::optional<std::chrono::sys_seconds> now) {
  const std::string tenant =
      ": {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}, metrics_generator: "
      "{remote_write_headers: {X-Scope-OrgID: all}}}\n";
  const auto body =
      create(overrides_map("overrides:\n  team-a" + tenant + std::string(rest))).dump();
  admission::Admitter admitter;
  return admitter
      .admit(policy_of(policy_text(text)), kube::Phase::validate, {body, 0}, nullptr, now)
      .decision;
}

TEST(Suppression, TakesAFindingOutOfTheDecisionAndCountsIt) {
  const auto decision = decide_on("", last_day);
  EXPECT_TRUE(decision.allowed);
  EXPECT_THAT(codes_of(decision), IsEmpty());
  ASSERT_EQ(decision.suppressed.size(), 1);
  EXPECT_EQ(decision.suppressed_count, 1);
  EXPECT_EQ(decision.suppressed.front().reason, "one Mimir");
  EXPECT_THAT(decision.warnings, IsEmpty());
}

TEST(Suppression, LeavesOtherTenantsAndWhatStopsTempo) {
  const auto other = decide_on(
      "  other: {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}, metrics_generator: "
      "{remote_write_headers: {X-Scope-OrgID: all}}}\n",
      last_day);
  EXPECT_FALSE(other.allowed);
  EXPECT_THAT(codes_of(other), ElementsAre("overrides/foreign-org-id"));
  EXPECT_FALSE(decide_on("  team-b:\n", last_day).allowed);
}

TEST(Suppression, HasExpiredWithoutATimeOrAfterItsEnd) {
  EXPECT_FALSE(decide_on("", std::nullopt).allowed);
  EXPECT_FALSE(decide_on("", last_day + days(1)).allowed);
}

TEST(Suppression, CoversFindingsBeyondTheCap) {
  std::string file = "overrides:\n";
  for (int i = 0; i < 500; ++i)
    file += "  team-" + std::to_string(i) +
            ": {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}, metrics_generator: "
            "{remote_write_headers: {X-Scope-OrgID: all}}}\n";
  const auto body = create(overrides_map(file)).dump();
  admission::Admitter admitter;
  const auto decision =
      admitter
          .admit(policy_of(policy_text(text)), kube::Phase::validate, {body, 0}, nullptr, last_day)
          .decision;
  EXPECT_TRUE(decision.allowed);
  EXPECT_THAT(codes_of(decision), IsEmpty());
  EXPECT_EQ(decision.suppressed_count, 500);
  EXPECT_EQ(decision.suppressed.size(), 100);
}

TEST(Suppression, IsListedOnceItHasExpired) {
  const auto policy = policy_of(policy_text(text));
  EXPECT_THAT(expired_suppressions(policy, last_day), IsEmpty());
  EXPECT_THAT(expired_suppressions(policy, last_day + days(1)),
              ElementsAre("suppression of overrides/foreign-org-id expired after 2027-03-31 (one "
                          "Mimir)"));
}

}  // namespace
}  // namespace tempo_admission::policy::suppression_test
