#include "policy/webhooks/merged_condition.hpp"

#include <gmock/gmock.h>

#include <string>

#include "policy/review.hpp"
#include "policy/webhooks/rule_needs.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy::merged_condition_test {
namespace {

RuleNeeds needs_of_rule(const std::string& selection) {
  const std::string rule = "services: [{name: r, annotations: {a: b}, " + selection + "}]\n";
  return needs_of(policy_of(policy_text(rule)).model()).front();
}

bool sends_under(const std::string& registered, const std::string& wanted) {
  const MatchCondition condition =
      merged_condition({needs_of_rule(registered), needs_of_rule("selector: {}, names: [other]")});
  return merged_condition_sends(condition.expression, needs_of_rule(wanted));
}

TEST(MergedCondition, StaysSmallForAHundredRulesThatShareNoWebhook) {
  std::string text = "mode: enforce\ntenants:\n";
  for (int team = 0; team < 100; ++team) {
    const std::string name = "team-" + std::to_string(team);
    text += "- {name: " + name + ", key: " + name + ", format: overrides, namespaces: [" + name +
            "], selector: {matchLabels: {team: " + name + "}}}\n";
  }
  const RegisteredWebhooks webhooks = webhooks_for(policy_of(policy_text(text)));
  ASSERT_EQ(webhooks.validating.size(), 100U);
  ASSERT_EQ(webhooks.mutating.size(), 1U);
  ASSERT_EQ(webhooks.mutating.front().conditions.size(), 1U);
  EXPECT_LT(webhooks.mutating.front().conditions.front().expression.size(), 4096U);
}

TEST(MergedCondition, SendsARuleThatAsksForLess) {
  EXPECT_TRUE(sends_under("selector: {matchExpressions: [{key: x, operator: In, values: [a, b]}]}",
                          "selector: {matchLabels: {x: b}}, namespaces: [one]"));
  EXPECT_TRUE(sends_under("selector: {}, names: [a, b]", "selector: {}, names: [b]"));
  EXPECT_TRUE(sends_under("selector: {}", "selector: {matchLabels: {x: b}}"));
}

TEST(MergedCondition, DoesNotSendARuleThatAsksForMore) {
  EXPECT_FALSE(sends_under("selector: {matchLabels: {x: a}}", "selector: {matchLabels: {x: b}}"));
  EXPECT_FALSE(sends_under("selector: {matchLabels: {x: a}}", "selector: {matchLabels: {z: a}}"));
  EXPECT_FALSE(sends_under("selector: {}, names: [a]", "selector: {}, names: [a, b]"));
  EXPECT_FALSE(sends_under("selector: {}, namespaces: [a]", "selector: {}"));
}

}  // namespace
}  // namespace tempo_admission::policy::merged_condition_test
