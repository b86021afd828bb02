#include "policy/webhooks/rule_needs.hpp"

#include <gmock/gmock.h>

#include "policy/review.hpp"
#include "policy/webhooks/label_domain.hpp"

namespace tempo_admission::policy::rule_needs_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

std::vector<RuleNeeds> needs_with(const std::string& more) {
  const auto policy =
      policy_of(policy_text("mode: enforce\nexempt: {namespaces: [own]}\ntenants:\n- name: r\n"
                            "  key: k\n  format: overrides\n  selector: {}\n" +
                            more));
  return needs_of(policy.model());
}

TEST(RuleNeeds, AreTheKeysOfTheRulePackedOrNot) {
  const auto needs = needs_with("");
  ASSERT_EQ(needs.size(), 1U);
  EXPECT_EQ(needs.front().rule, "r");
  EXPECT_EQ(needs.front().section, "tenants");
  EXPECT_STREQ(needs.front().selection.form->name, "overrides.tempo-admission.io");
  EXPECT_THAT(needs.front().selection.keys, ElementsAre("k", "k.gz"));
}

TEST(RuleNeeds, AreEveryNamespaceButTheExemptUnlessTheRuleNamesSome) {
  const auto namespaces_with = [](const std::string& more) {
    return domains_of(needs_with(more).front().exact.namespaces)[namespace_name_label];
  };
  EXPECT_EQ(namespaces_with(""), all_but({"own"}));
  EXPECT_EQ(namespaces_with("  namespaces: [a, own]\n"), only({"a"}));
  EXPECT_EQ(namespaces_with("  namespaces: ['a*']\n"), all_but({"own"}))
      << "a selector cannot say a glob";
}

TEST(RuleNeeds, OfARuleThatCanSelectNothingAreNone) {
  EXPECT_THAT(needs_with("  mode: \"off\"\n"), IsEmpty());
  EXPECT_THAT(needs_with("  namespaces: [own]\n"), IsEmpty());
  EXPECT_THAT(needs_with("  operations: [DELETE]\n"), IsEmpty());
}

TEST(WebhookForms, HaveNamesOfTheirOwn) {
  std::set<std::string> names;
  for (const auto& name : webhook_names()) EXPECT_TRUE(names.insert(name).second);
  constexpr std::size_t of_services_and_secrets = 2;
  constexpr std::size_t of_rollouts = 3;  // two for workloads, and one for the operator
  constexpr std::size_t of_unlabelled_and_releases = 2;
  EXPECT_EQ(names.size(), 2 * (text_kinds.size() + of_services_and_secrets) +
                              of_unlabelled_and_releases + of_rollouts);
}

}  // namespace
}  // namespace tempo_admission::policy::rule_needs_test
