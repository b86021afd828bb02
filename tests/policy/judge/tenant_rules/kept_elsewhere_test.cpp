#include "policy/judge/tenant_rules/kept_elsewhere.hpp"

#include <gmock/gmock.h>

#include "policy/packed.hpp"
#include "policy/review.hpp"

namespace tempo_admission::policy::kept_elsewhere_test {
namespace {

using testing::HasSubstr;
using testing::IsEmpty;

const std::string team_a =
    "  team-a: {ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}}\n";
const std::string team_b =
    "  team-b: {ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: 20000000}}\n";
// A rule that protects tenants, but lets them go.
const std::string guarded = "  changes: {immutable: [ingestion.rate_limit_bytes]}\n";

Policy policy_with(const std::string& rule, const std::string& head = "") {
  return policy_of(policy_text("mode: enforce\n" + head +
                               "tenants:\n- name: overrides\n  selector: {}\n  key: "
                               "overrides.yaml\n  format: overrides\n" +
                               rule));
}

// What is said of an update that removes team-b beside this key.
std::string words(const Policy& policy, const std::string& key, const Json& text,
                  const std::string& map = "data") {
  auto before = overrides_map("overrides:\n" + team_a + team_b);
  before[map][key] = text;
  auto after = before;
  after["data"]["overrides.yaml"] = "overrides:\n" + team_a;
  const auto decision = validate(policy, update(after, before));
  const auto* found = find_code(decision, "configmap/leaves-rule");
  return found ? found->what.message + "; " + found->what.hint : "";
}

TEST(LostTenant, IsNamedWithTheKeyThatStillHasIt) {
  EXPECT_EQ(words(policy_with(""), "copy.yaml", "overrides:\n" + team_b),
            "rule 'overrides' would no longer check tenant 'team-b', but key 'copy.yaml' still has "
            "it; remove it there as well, or add 'copy.yaml' to the rule's keys in the policy");
}

TEST(LostTenant, IsNotInAFileThatTempoRefuses) {
  for (const auto* text : {"overrides:\n  team-b: {ingestion_rate_mb: 10}\n",
                           "overrides:\n  team-b: {ingestion_rate: 350000}\n",
                           R"({"title": "team-b", "overrides": []})", "team-b\n", "team-b: [\n"})
    for (const auto& policy : {policy_with(""), policy_with(guarded)})
      EXPECT_EQ(words(policy, "other", text), "") << text;
}

TEST(LostTenant, MayBeInAFileBeyondTheLimitsWhereTheRuleProtectsIt) {
  const auto large = base64(packed(std::string(20 << 20, ' ')));
  EXPECT_EQ(words(policy_with(""), "large", large, "binaryData"), "");
  EXPECT_EQ(
      words(policy_with(guarded), "large", large, "binaryData"),
      "rule 'overrides' would no longer check tenant 'team-b', but key 'large' may have it: it "
      "could not be read within the policy's textLimits; move 'large' to another ConfigMap, or "
      "add 'large' to the rule's keys in the policy");
}

TEST(LostTenant, MayBeInAScriptWithReferencesWhereTheRuleProtectsIt) {
  const std::string expands = "tempo: {expandEnv: true}\n";
  const std::string script = "exec tempo ${FLAGS}\n";
  EXPECT_EQ(words(policy_with("", expands), "run.sh", script), "");
  EXPECT_THAT(words(policy_with("", expands), "x.yaml", "overrides:\n  ${TEAM}: {}\n"),
              HasSubstr("depend on the environment"));
}

TEST(LostTenant, MayBeInTheKeyThatTempoYamlNamesUnlessTheRuleProtectsIt) {
  const std::string configs = "configs:\n- {name: config, selector: {}, key: tempo.yaml}\n";
  const auto before = config_map({{"overrides.yaml", "overrides:\n" + team_a}});
  const auto after =
      config_map({{"limits.yaml", "overrides:\n" + team_a},
                  {"tempo.yaml", "overrides: {per_tenant_override_config: /conf/limits.yaml}\n"}});
  EXPECT_THAT(codes_of(validate(policy_with("", configs), update(after, before))), IsEmpty());
  EXPECT_FALSE(validate(policy_with(guarded, configs), update(after, before)).allowed);
  EXPECT_FALSE(validate(policy_with(""), update(after, before)).allowed)
      << "without a rule of configs nothing is known of tempo.yaml";
}

}  // namespace
}  // namespace tempo_admission::policy::kept_elsewhere_test
