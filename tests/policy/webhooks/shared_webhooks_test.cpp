#include "policy/webhooks/shared_webhooks.hpp"

#include <gmock/gmock.h>

#include <algorithm>
#include <cstddef>
#include <random>
#include <string>
#include <vector>

#include "policy/review.hpp"
#include "policy/webhooks/random_cases.hpp"
#include "policy/webhooks/registered.hpp"
#include "policy/webhooks/rule_needs.hpp"
#include "table.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy::shared_webhooks_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::SizeIs;

// Each # in `selection` becomes the number of the team.
Policy policy_for_teams(std::size_t first, std::size_t end, const std::string& selection) {
  std::string text = "mode: enforce\ntenants:\n";
  for (std::size_t team = first; team < end; ++team) {
    std::string rule = "- {name: team-#, key: k, format: overrides, " + selection + "}\n";
    for (auto at = rule.find('#'); at != std::string::npos; at = rule.find('#'))
      rule.replace(at, 1, std::to_string(team));
    text += rule;
  }
  return policy_of(policy_text(text));
}

std::vector<std::string> validating_names(const Policy& policy) {
  std::vector<std::string> names;
  for (const Webhook& webhook : webhooks_for(policy).validating) names.push_back(webhook.name);
  return names;
}

using TeamsThatDifferIn = TableTest<const char*>;

TEST_EACH_ROW(TeamsThatDifferIn, ShareOneWebhookWhoseNameOutlastsThem) {
  EXPECT_THAT(validating_names(policy_for_teams(0, 100, GetParam())),
              ElementsAre("rules-1.shared.tempo-admission.io"));
  EXPECT_THAT(validating_names(policy_for_teams(50, 50 + min_sharing_rules, GetParam())),
              ElementsAre("rules-1.shared.tempo-admission.io"));
}

TEST_EACH_ROW(TeamsThatDifferIn, KeepTheirOwnWebhooksWhileTheyAreFew) {
  EXPECT_THAT(validating_names(policy_for_teams(1, min_sharing_rules, GetParam())),
              SizeIs(min_sharing_rules - 1));
}

TEST_EACH_ROW(TeamsThatDifferIn, AreStillSentAfterOneLeavesButANewOneIsNot) {
  const RegisteredWebhooks registered = webhooks_for(policy_for_teams(0, 10, GetParam()));
  EXPECT_THAT(unsent_requests(policy_for_teams(1, 10, GetParam()), registered), IsEmpty());
  EXPECT_THAT(unsent_requests(policy_for_teams(0, 11, GetParam()), registered),
              ElementsAre(testing::Field(&Unsent::rule, "team-10")));
}

ROWS(OneList, TeamsThatDifferIn,
     {"selector: {}, namespaces: [team-#]", "selector: {}, namespaces: ['team-#-*']",
      "names: [limits-#]", "selector: {matchLabels: {team: t#, tier: gold}}"});

TEST(SharedWebhooks, AreNotForTeamsThatDifferInTwoLists) {
  EXPECT_THAT(validating_names(policy_for_teams(0, 8, "names: [limits-#], namespaces: [team-#]")),
              SizeIs(8));
}

// The rules are drawn from so few words that many of them differ in one list.
std::string similar_rules(std::mt19937& random) {
  const auto one_of = [&](const std::vector<std::string>& words) {
    return words[random() % words.size()];
  };
  const std::vector<std::vector<std::string>> settings{
      {"", "namespaces: [ns-a], ", "namespaces: [ns-b], ", "namespaces: ['*-c'], "},
      {"", "names: [name-a], ", "names: ['*-b'], "},
      {"selector: {}, ", "selector: {matchLabels: {x: a}}, ", "selector: {matchLabels: {x: b}}, "},
      {"key: k1, ", "key: k2, "},
      {"", "mode: audit, "},
      {"", "deleteProtection: true, "}};
  std::vector<std::string> usual;
  usual.reserve(settings.size());
  for (const auto& choices : settings) usual.push_back(one_of(choices));
  std::string text = "mode: enforce\ntenants:\n";
  for (int rule = 0; rule < 14; ++rule) {
    std::vector<std::string> own = usual;
    const std::size_t changed = random() % settings.size();
    own[changed] = one_of(settings[changed]);
    text += "- {name: r" + std::to_string(rule) + ", ";
    for (const std::string& setting : own) text += setting;
    text += "format: overrides}\n";
  }
  return policy_text(text);
}

std::vector<Webhook> only_closed(std::vector<Webhook> webhooks) {
  std::erase_if(webhooks, [](const Webhook& webhook) { return !webhook.may_fail_closed; });
  return webhooks;
}

TEST(SharedWebhooks, SendAndRefuseExactlyWhatTheRulesOwnWould) {
  std::mt19937 random(3);
  RandomCases cases(4);
  std::size_t sent = 0;
  std::size_t sharing = 0;
  for (int i = 0; i < 60; ++i) {
    const std::string text = similar_rules(random);
    const Policy policy = policy_of(text);
    const std::vector<Webhook> shared = webhooks_for(policy).validating;
    std::vector<Webhook> own;
    std::ranges::for_each(needs_of(policy.model()),
                          [&](const RuleNeeds& needs) { own.push_back(needs.exact); });
    if (shared.size() < own.size()) ++sharing;
    for (int j = 0; j < 40; ++j) {
      const Json review = cases.review();
      const bool is_sent = sends(own, review);
      if (is_sent) ++sent;
      ASSERT_EQ(sends(shared, review), is_sent) << text << review.dump(1);
      ASSERT_EQ(sends(only_closed(shared), review), sends(only_closed(own), review))
          << text << review.dump(1);
    }
  }
  EXPECT_GT(sent, 200);
  EXPECT_GT(sharing, 30);
}

}  // namespace
}  // namespace tempo_admission::policy::shared_webhooks_test
