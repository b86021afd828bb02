#include "policy/judge/config_map_under_rule.hpp"

#include <gmock/gmock.h>

#include <string>

#include "policy/review.hpp"

namespace tempo_admission::policy::overrides_test {
namespace {

Policy both_keys() {
  return policy_of(
      policy_text("tenants: [{name: r, mode: enforce, selector: {}, keys: [a.yaml, b.yaml], "
                  "format: overrides}]\n"));
}

const std::string good =
    "overrides: {t: {ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}}}\n";

TEST(JudgeOverrides, JudgesEveryKeyOfTheRule) {
  const auto decision = validate(
      both_keys(), create(config_map({{"a.yaml", good}, {"b.yaml", "overrides: {t: ~}\n"}})));
  ASSERT_NE(find_code(decision, "overrides/null-tenant"), nullptr);
  EXPECT_EQ(find_code(decision, "overrides/null-tenant")->key, "b.yaml");
  EXPECT_EQ(decision.tempo_accepts, false);
}

// The tenants go from a file that is judged to one that nobody reads.
TEST(JudgeOverrides, TakesARemovedKeyForTheRemovalOfItsTenants) {
  const auto policy = policy_of(
      policy_text("tenants: [{name: r, mode: enforce, selector: {}, keys: [a.yaml, b.yaml], "
                  "format: overrides, changes: {removalAnnotation: example.com/remove}}]\n"));
  const auto decision = validate(policy, update(config_map({{"b.yaml", good}, {"c", good}}),
                                                config_map({{"a.yaml", good}, {"b.yaml", good}})));
  EXPECT_FALSE(decision.allowed);
}

// An immutable field must not change on the way from one key to another.
TEST(JudgeOverrides, FollowsATenantFromOneOfItsKeysToAnother) {
  const auto policy = policy_of(policy_text(
      "tenants: [{name: r, mode: enforce, selector: {}, keys: [a.yaml, b.yaml], format: "
      "overrides, changes: {immutable: [ingestion.rate_limit_bytes]}}]\n"));
  const std::string other =
      "overrides: {t: {ingestion: {rate_limit_bytes: 9, burst_size_bytes: 1}}}\n";
  const auto stored = config_map({{"a.yaml", good}, {"b.yaml", "overrides: {}\n"}});
  const auto moved = [&](const std::string& text) {
    return validate(policy,
                    update(config_map({{"a.yaml", "overrides: {}\n"}, {"b.yaml", text}}), stored));
  };
  EXPECT_TRUE(find_code(moved(other), "tenants/immutable-field"));
  EXPECT_TRUE(moved(good).allowed);
  EXPECT_TRUE(find_code(validate(policy, update(config_map({{"b.yaml", other}}), stored)),
                        "tenants/immutable-field"));
}

}  // namespace
}  // namespace tempo_admission::policy::overrides_test
