#include <gtest/gtest.h>
#include <string>

#include "check/engine.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check::loose_file_test {
namespace {

policy::Policy policy_with(const std::string& rules) {
  return policy::load_policy("apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\n" + rules)
      .value()
      .policy;
}

const std::string tenant =
    "overrides:\n  a: {ingestion: {rate_limit_bytes: 9000, burst_size_bytes: 9000}}\n";

CheckRun checked(const std::string& rules, const std::string& text, const std::string& space) {
  return check_texts(policy_with(rules), {.input = InputKind::overrides, .namespace_name = space},
                     {{"file", text}});
}

TEST(OverridesFile, IsJudgedByItsRuleWhateverThatSelects) {
  const auto run = checked(
      "tenants:\n- {name: r, selector: {matchLabels: {a: b}}, names: [x], key: o.yaml, "
      "format: overrides, mode: enforce}\n",
      "overrides:\n  a: 5\n", "default");
  const ReportedFinding& found = run.report.results.at(0).findings.at(0);
  EXPECT_EQ(found.finding.rule, "r");
  EXPECT_EQ(found.finding.key, "o.yaml");
  EXPECT_EQ(found.in_file, (Position{2, 6}));
}

TEST(OverridesFile, GetsTheLimitsOfItsNamespaceOrOfAllIfThatIsNotKnown) {
  const std::string rules =
      "tenants:\n- {name: r, selector: {}, namespaces: [prod], key: o.yaml, format: overrides, "
      "mode: enforce, limits: [{path: ingestion.rate_limit_bytes, max: 5}]}\n";
  EXPECT_FALSE(checked(rules, tenant, "prod").report.results.at(0).allowed());
  EXPECT_FALSE(checked(rules, tenant, "default").report.results.at(0).allowed());
  EXPECT_TRUE(checked(rules, tenant, "test").report.results.at(0).findings.empty());
  EXPECT_EQ(checked(rules, "overrides: 5", "test").report.results.at(0).tempo_accepts, false);
}

TEST(OverridesFile, ThatIsNotUtf8IsStillJudged) {
  const std::string rules = "tenants:\n- {name: r, selector: {}, key: o.yaml, format: overrides}\n";
  EXPECT_EQ(checked(rules, "\xFF", "default").report.results.at(0).tempo_accepts, false);
}

TEST(OverridesFile, DoesNotPassWhereNoRuleIsAboutOne) {
  EXPECT_EQ(checked("", tenant, "tempo").failures.at(0),
            "file: the policy has no rule for per-tenant overrides");
}

}  // namespace
}  // namespace tempo_admission::check::loose_file_test
