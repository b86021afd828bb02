#include "tempo_admission/policy/decide.hpp"

#include <gmock/gmock.h>

#include <string>

#include "policy/review.hpp"

namespace tempo_admission::policy::decide_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

const std::string wants_a =
    "services: [{name: a, mode: enforce, selector: {}, annotations: {a: x}}]\n";

TEST(Decide, LeavesAnExemptNamespaceAlone) {
  const auto policy = policy_of(policy_text("exempt: {namespaces: [tem*]}\n" + wants_a));
  EXPECT_THAT(mutate(policy, create(service("x"))).rules, IsEmpty());
}

TEST(Decide, LeavesAnExemptUserAlone) {
  const auto policy = policy_of(policy_text("exempt: {users: [jane]}\n" + wants_a));
  EXPECT_THAT(mutate(policy, create(service("x"))).rules, IsEmpty());
  EXPECT_THAT(mutate(policy, as_user(create(service("x")), "joe")).rules, testing::SizeIs(1));
}

TEST(Decide, LeavesSubresourcesAlone) {
  auto review = create(service("x"));
  review["request"]["subResource"] = "status";
  EXPECT_THAT(mutate(policy_of(policy_text(wants_a)), review).rules, IsEmpty());
}

TEST(Decide, LeavesOtherKindsAlone) {
  auto secret = service("x");
  secret["kind"] = "Secret";
  EXPECT_THAT(mutate(policy_of(policy_text(wants_a)), create(secret)).rules, IsEmpty());
}

TEST(Decide, LeavesTheServicesOfOtherGroupsAlone) {
  auto review = create(service("x"));
  review["request"]["kind"]["group"] = "serving.knative.dev";
  EXPECT_THAT(mutate(policy_of(policy_text(wants_a)), review).rules, IsEmpty());
}

TEST(Decide, OrdersFindingsByRule) {
  const auto policy = policy_of(
      policy_text("services:\n- {name: b, mode: enforce, selector: {}, annotations: {b: x}}\n"
                  "- {name: a, mode: warn, selector: {}, annotations: {a: x}}\n"));
  std::vector<std::string> rules;
  for (const auto& finding : validate(policy, create(service("x"))).findings)
    rules.push_back(finding.rule);
  EXPECT_THAT(rules, ElementsAre("b", "a"));
}

TEST(Decide, NotesWhichRulesWouldDeny) {
  const auto policy = policy_of(policy_text(
      "services:\n- {name: a, mode: audit, exact: true, selector: {}, annotations: {a: x}}\n"
      "- {name: b, mode: audit, required: true, selector: {}, annotations: {b: x}}\n"));
  auto with_other_value = service("x");
  with_other_value["metadata"]["annotations"] = {{"a", "y"}};
  const auto decision = validate(policy, create(with_other_value));
  ASSERT_EQ(decision.rules.size(), 2U);
  EXPECT_TRUE(decision.allowed);
  EXPECT_TRUE(decision.rules[0].would_deny);
  EXPECT_FALSE(decision.rules[1].would_deny) << "enforcing would add the missing annotation";
}

// Every field that text can be written in, under every rule that repeats values.
TEST(Decide, RepeatsNoCredential) {
  const auto policy = policy_of(
      policy_text("tenants:\n- name: t\n  mode: enforce\n  selector: {}\n  key: overrides.yaml\n  "
                  "format: overrides\n"
                  "  limits: [{path: forwarders, allowed: [x]}, {path: "
                  "metrics_generator.processors, pattern: x}]"
                  "\n  changes: {immutable: [forwarders, metrics_generator.processors]}\n"));
  for (const std::string value : {"Bearer hunter2", "https://u:hunter2@h/", "password:hunter2"}) {
    const auto text = [](const std::string& name) {
      return "overrides: {a: {forwarders: ['" + name + "'], metrics_generator: {processors: ['" +
             name + "']}}}\n";
    };
    const auto decision =
        validate(policy, update(overrides_map(text(value)), overrides_map(text("x"))));
    ASSERT_TRUE(decision.denial);
    std::string all = decision.denial->message;
    for (const auto& cause : decision.denial->causes) all += cause.message + cause.field;
    for (const auto& [name, annotation] : decision.audit_annotations) all += annotation;
    for (const auto& warning : decision.warnings) all += warning;
    EXPECT_EQ(all.find("hunter2"), all.npos) << all;
  }
}

TEST(Decide, BoundsTheMessageAboutALongValue) {
  const auto policy =
      policy_of(policy_text("tenants: [{name: t, mode: enforce, selector: {}, key: overrides.yaml, "
                            "format: overrides, limits: "
                            "[{path: forwarders, allowed: [x]}]}]\n"));
  const auto decision = validate(
      policy, create(overrides_map("overrides: {a: {forwarders: ['" + std::string(9000, 'a') +
                                   " b', 'Bearer " + std::string(9000, 'h') + "']}}\n")));
  ASSERT_THAT(decision.findings, testing::SizeIs(testing::Ge(1)));
  for (const auto& finding : decision.findings) EXPECT_LT(finding.what.message.size(), 5000);
}

}  // namespace
}  // namespace tempo_admission::policy::decide_test
