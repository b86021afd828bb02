// An Admitter keeps the last Helm release that waits for ConfigMaps. That must change no answer.
#include <gtest/gtest.h>

#include <array>
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "policy/packed.hpp"
#include "policy/release_review.hpp"
#include "policy/review.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/fetched.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::admission {
namespace {

using nlohmann::json;

// The release is for the namespace `tracing`, wherever its Secret is.
std::string review_of(const std::string& tempo_yaml, const std::string& secret_namespace) {
  const json config = {
      {"apiVersion", "v1"},
      {"kind", "ConfigMap"},
      {"metadata", {{"name", "tempo-config"}, {"labels", {{"app.kubernetes.io/name", "tempo"}}}}},
      {"data", {{"tempo.yaml", tempo_yaml}, {"notes.txt", std::string(100'000, 'x')}}}};
  const json release = {{"namespace", "tracing"}, {"manifest", config.dump()}};
  return policy::release_review(policy::base64(policy::packed(release.dump())), secret_namespace);
}

// Returns the answer to `review`, once the ConfigMaps that `waiting` has asked for are fetched.
std::string answer(const std::string& review, const policy::Policy& rules,
                   const std::string& waiting, bool has_same_admitter) {
  Admitter first;
  Admitter second;
  policy::Fetched fetched{.may_read_config_maps = true};
  const Admission postponed = first.admit(policy::default_policy(), kube::Phase::validate,
                                          {.bytes = waiting}, nullptr, {}, fetched);
  EXPECT_FALSE(postponed.wanted.empty());
  for (const std::string& name : postponed.wanted) fetched.config_maps[name] = {.is_absent = true};
  return (has_same_admitter ? first : second)
      .admit(rules, kube::Phase::validate, {.bytes = review}, nullptr, {}, fetched)
      .body;
}

TEST(WaitingRelease, DoesNotStandInForAnother) {
  const policy::Policy rules = policy::default_policy();
  const std::array reviews = {review_of("typo: 1", "tracing"), review_of("tipo: 1", "tracing"),
                              review_of("typo: 1", "flux-system")};
  std::set<std::string> answers;
  for (const std::string& review : reviews) {
    const std::string alone = answer(review, rules, reviews[0], /*has_same_admitter=*/false);
    answers.insert(alone);
    EXPECT_EQ(answer(review, rules, reviews[0], /*has_same_admitter=*/true), alone);
  }
  EXPECT_EQ(answers.size(), reviews.size()) << testing::PrintToString(answers);
}

TEST(WaitingRelease, CountsAgainstTheBudgetOfTheSecondCall) {
  const std::string review = review_of("typo: 1", "tracing");
  std::set<std::string> answers;
  for (int steps = 100'000; steps < 2'000'000; steps += steps / 4) {
    const policy::Policy rules = policy::policy_of(policy::policy_text(
        "extends: default\ntextLimits: {steps: " + std::to_string(steps) + "}\n"));
    const std::string alone = answer(review, rules, review, /*has_same_admitter=*/false);
    answers.insert(alone);
    EXPECT_EQ(answer(review, rules, review, /*has_same_admitter=*/true), alone) << steps;
  }
  EXPECT_GT(answers.size(), 1U);
}

}  // namespace
}  // namespace tempo_admission::admission
