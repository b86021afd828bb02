// The work budget of one review: new and stored files, all keys, all rules.
#include "policy/judge/files/readings.hpp"

#include <gmock/gmock.h>

#include "policy/review.hpp"

namespace tempo_admission::policy {
namespace {

using testing::Contains;
using testing::HasSubstr;
using testing::Not;

constexpr const char* one_good_tenant =
    "overrides:\n  team-a:\n    ingestion: {rate_limit_bytes: 15000000, burst_size_bytes: "
    "20000000}\n";
constexpr const char* too_costly = "yaml/too-costly";

std::string nest(std::size_t depth) {
  return std::string(depth, '[') + std::string(depth, ']');
}

// Valid as far as it can be read: about 400,000 steps for a depth of 800.
std::string costly(std::size_t depth) {
  return one_good_tenant +
         std::string("  team-b: {ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}, x: ") +
         nest(depth) + "}\n";
}

std::string rules(const std::string& names, std::uint64_t steps, const std::string& more = "") {
  // A file that is too costly to compare may lose traces, which is not the subject here.
  std::string text = "lossMode: warn\ntextLimits: {depth: 10000, steps: " + std::to_string(steps) +
                     "}\ntenants:\n";
  for (const char name : names)
    text += std::string("- {name: ") + name +
            ", mode: enforce, selector: {}, keys: [overrides.yaml, more.yaml], format: overrides" +
            more + "}\n";
  return policy_text(text);
}

TEST(TextEffort, IsSpentByOneCostlyText) {
  const auto decision =
      validate(policy_of(rules("a", 100'000)), create(overrides_map(costly(2'000))));
  EXPECT_FALSE(decision.allowed);
  EXPECT_THAT(codes_of(decision), Contains(too_costly));
  EXPECT_EQ(decision.tempo_accepts, std::nullopt);
  EXPECT_THAT(find_code(decision, too_costly)->what.message, HasSubstr("reading the YAML"));
}

TEST(TextEffort, IsSharedByAllKeys) {
  const auto policy = policy_of(rules("a", 500'000));
  const auto one = config_map({{"overrides.yaml", costly(800)}});
  const auto two = config_map({{"overrides.yaml", costly(800)}, {"more.yaml", costly(800)}});
  EXPECT_THAT(codes_of(validate(policy, create(one))), Not(Contains(too_costly)));
  EXPECT_THAT(codes_of(validate(policy, create(two))), Contains(too_costly));
}

TEST(TextEffort, IsSpentOnceForAllRulesThatReadAlike) {
  const auto review = create(overrides_map(costly(800)));
  EXPECT_THAT(codes_of(validate(policy_of(rules("abcdefgh", 500'000)), review)),
              Not(Contains(too_costly)));
}

TEST(TextEffort, IsSharedByRulesThatReadForOtherVersions) {
  const auto text = rules("a", 500'000) +
                    "- {name: b, mode: enforce, selector: {}, tempoVersion: '2.10', keys: "
                    "[overrides.yaml], format: overrides}\n";
  const auto decision = validate(policy_of(text), create(overrides_map(costly(800))));
  EXPECT_THAT(codes_of(decision), Contains(too_costly));
}

// Rules in front of the one that enforces, each for a version of its own.
std::string after_others(const std::string& mode, const std::string& more) {
  return policy_text(
      "textLimits: {depth: 10000, steps: 500000}\ntenants:\n- {name: x, mode: " + mode +
      ", selector: {}, tempoVersion: '2.10', key: overrides.yaml, format: overrides}\n"
      "- {name: a, mode: enforce, selector: {}, key: overrides.yaml, format: overrides" +
      more + "}\n");
}

TEST(TextEffort, CannotBeTakenFromARuleThatEnforces) {
  const auto before = costly(800);
  auto after = before;
  after.replace(after.find("15000000"), 8, "16000000");
  for (const std::string mode : {"audit", "warn"}) {
    const auto policy =
        policy_of(after_others(mode, ", changes: {immutable: [ingestion.rate_limit_bytes]}"));
    const auto decision = validate(policy, update(overrides_map(after), overrides_map(before)));
    const auto* found = find_code(decision, "tenants/immutable-field");
    ASSERT_NE(found, nullptr) << mode;
    EXPECT_EQ(found->rule, "a");
  }
}

TEST(TextEffort, OrderOfJudgingLeavesTheFindingsInPolicyOrder) {
  const std::string cap = ", limits: [{path: ingestion.rate_limit_bytes, max: ";
  const auto decision =
      validate(policy_of(after_others("audit" + cap + "1}]", cap + "2}]")),
               create(overrides_map("overrides: {a: {ingestion: {rate_limit_bytes: 5}}}\n")));
  ASSERT_GE(decision.findings.size(), 2U);
  EXPECT_EQ(decision.findings.front().rule, "x");
  EXPECT_EQ(decision.findings.back().rule, "a");
}

TEST(TextEffort, RecordsAChangeOnceForAllRules) {
  const auto decision =
      validate(policy_of(rules("abc", 500'000)), create(overrides_map(one_good_tenant)));
  EXPECT_EQ(audit_value(decision, "tenant-changes"), "added team-a");
}

TEST(TextEffort, OfACostlyStoredTextDoesNotKeepItFromBeingRepaired) {
  const auto review = update(overrides_map(one_good_tenant), overrides_map(costly(5'000)));
  const auto decision = validate(policy_of(rules("ab", 20'000)), review);
  EXPECT_TRUE(decision.allowed);
  EXPECT_THAT(codes_of(decision), Not(Contains(too_costly)));
}

TEST(TextEffort, OfACostlyStoredTextLeavesNoRatchet) {
  const std::string bad = "overrides:\n  team-a:\n    ingestion: {rate_limit_byte: 1}\n";
  const auto stored = bad + "  team-b: {x: " + nest(5'000) + "}\n";
  const auto decision =
      validate(policy_of(rules("a", 20'000)), update(overrides_map(bad), overrides_map(stored)));
  EXPECT_FALSE(decision.allowed);
  EXPECT_THAT(codes_of(decision), Contains("overrides/unknown-field"));
}

Severity severity_of_code(const Decision& decision, const std::string& code) {
  const auto* found = find_code(decision, code);
  EXPECT_NE(found, nullptr) << code;
  return found ? found->what.severity : Severity::warning;
}

constexpr const char* protections =
    ", deleteProtection: true, changes: {immutable: [ingestion.rate_limit_bytes], maxChange: "
    "[{path: ingestion.burst_size_bytes, percent: 10}], removalAnnotation: example.com/remove}";

TEST(TextEffort, OfACostlyStoredTextLeavesNothingToCompareAndSaysSo) {
  const auto policy = policy_of(rules("a", 20'000, protections));
  const auto decision =
      validate(policy, update(overrides_map(one_good_tenant), overrides_map(costly(5'000))));
  EXPECT_TRUE(decision.allowed);
  EXPECT_EQ(severity_of_code(decision, "tenants/not-compared"), Severity::warning);
  EXPECT_THAT(find_code(decision, "tenants/not-compared")->what.message,
              HasSubstr("immutable, maxChange, removalAnnotation"));
}

TEST(TextEffort, OfACostlyStoredTextIsOnlyForAllowedChangersToRepair) {
  const auto policy =
      policy_of(rules("a", 20'000, protections + std::string(", allowedChangers: [admin]")));
  const auto review = update(overrides_map(one_good_tenant), overrides_map(costly(5'000)));
  const auto by_admin = validate(policy, as_user(review, "admin"));
  EXPECT_TRUE(by_admin.allowed);
  EXPECT_EQ(severity_of_code(by_admin, "tenants/not-compared"), Severity::warning);
  const auto by_other = validate(policy, as_user(review, "somebody"));
  EXPECT_FALSE(by_other.allowed);
  EXPECT_EQ(severity_of_code(by_other, "tenants/not-compared"), Severity::error);
}

TEST(TextEffort, OfACostlyStoredTextIsQuietWhereNothingIsProtected) {
  const auto review = update(overrides_map(one_good_tenant), overrides_map(costly(5'000)));
  EXPECT_THAT(codes_of(validate(policy_of(rules("a", 20'000)), review)),
              Not(Contains("tenants/not-compared")));
}

TEST(TextEffort, OfACostlyStoredTextDoesNotOpenTheWayToRemoveIt) {
  const auto policy = policy_of(rules("a", 20'000, ", deleteProtection: true"));
  const auto stored = overrides_map(costly(5'000));
  EXPECT_THAT(codes_of(validate(policy, removal(stored))), Contains("tenants/delete-protected"));
  EXPECT_THAT(codes_of(validate(policy, update(config_map({{"other", "x"}}), stored))),
              Contains("tenants/delete-protected"));
  EXPECT_THAT(codes_of(validate(policy, update(overrides_map("overrides: {}\n"), stored))),
              Contains("tenants/delete-protected"));
  const auto unprotected = policy_of(rules("a", 20'000));
  EXPECT_TRUE(validate(unprotected, removal(stored)).allowed);
}

TEST(TextEffort, OfACostlyStoredTextDoesNotOpenTheWayToRemoveItsTenants) {
  const auto policy =
      policy_of(rules("a", 20'000, ", changes: {removalAnnotation: example.com/remove}"));
  const auto stored = overrides_map(costly(5'000));
  EXPECT_THAT(codes_of(validate(policy, update(config_map({{"other", "x"}}), stored))),
              Contains("tenants/removed"));
  EXPECT_TRUE(validate(policy, update(overrides_map(one_good_tenant), stored)).allowed);
}

TEST(TextEffort, OfCostlyDeclaredTenantsDoesNotOpenTheWayToRemoveThem) {
  const auto policy = policy_of(policy_text(
      "textLimits: {steps: 2000}\ntenants:\n- {name: a, mode: enforce, selector: {}, keys: "
      "[tenants.yaml], format: tenants, deleteProtection: true, changes: {removalAnnotation: "
      "example.com/remove}}\n"));
  std::string many = "tenants:\n";
  for (int i = 0; i < 500; ++i) many += "- {name: team-" + std::to_string(i) + "}\n";
  const auto stored = config_map({{"tenants.yaml", many}});
  EXPECT_THAT(codes_of(validate(policy, removal(stored))), Contains("tenants/delete-protected"));
  const auto one = config_map({{"tenants.yaml", "tenants: [{name: team-1}]\n"}});
  const auto repaired = validate(policy, update(one, stored));
  EXPECT_TRUE(repaired.allowed);
  EXPECT_THAT(codes_of(repaired), Contains("tenants/not-compared"));
  const auto none = config_map({{"tenants.yaml", "tenants: []\n"}});
  EXPECT_FALSE(validate(policy, update(none, stored)).allowed);
}

TEST(TextEffort, OfACostlyStoredTextStillLeavesTheAllowedChangers) {
  const auto policy = policy_of(rules("a", 20'000, ", allowedChangers: [admin]"));
  const auto review =
      as_user(update(overrides_map(one_good_tenant), overrides_map(costly(5'000))), "somebody");
  EXPECT_THAT(codes_of(validate(policy, review)), Contains("tenants/changer-not-allowed"));
}

TEST(TextEffort, LetsAnUnchangedCostlyTextKeepItsPlace) {
  const auto stored = overrides_map(costly(5'000));
  auto labelled = stored;
  labelled["metadata"]["labels"]["team"] = "a";
  EXPECT_TRUE(validate(policy_of(rules("a", 20'000)), update(labelled, stored)).allowed);
}

TEST(TextEffort, IsEnoughForTheStoredTextWhereItWasEnoughForTheNew) {
  const auto text = costly(800);
  const auto policy = policy_of(rules("a", 500'000));
  EXPECT_THAT(codes_of(validate(policy, create(overrides_map(text)))), Not(Contains(too_costly)));
  const auto review = update(overrides_map(one_good_tenant), overrides_map(text));
  EXPECT_THAT(audit_value(validate(policy, review), "tenant-changes"), HasSubstr("team-b"));
}

std::string many_declared(int count) {
  std::string text = "tenants:\n";
  for (int i = 0; i < count; ++i) text += "- name: t" + std::to_string(i) + "\n";
  return text;
}

Policy declared_policy(const std::string& more) {
  return policy_of(policy_text(
      "tenants:\n- {name: a, mode: enforce, selector: {}, keys: [tenants.yaml], format: tenants" +
      more + "}\n"));
}

TEST(TextEffort, IsEnoughForOrdinaryTextsUpToTheLimits) {
  std::string declared = "tenants:\n";
  for (int i = 0; i < 12'500; ++i)
    declared += "- name: team-" + std::to_string(i) +
                "\n  display_name: Team of the platform and its number of owners\n  status: "
                "active\n  cluster: tempo\n  secretNamespace: tempo-of-the-team-of-the-platform\n";
  ASSERT_GT(declared.size(), 1'890'000U);
  EXPECT_TRUE(
      validate(declared_policy(""), create(config_map({{"tenants.yaml", declared}}))).allowed);

  std::string ordinary = "overrides:\n";
  for (int i = 0; i < 18'000; ++i)
    ordinary += "  team-" + std::to_string(i) +
                ":\n    ingestion:\n      rate_limit_bytes: 15000000\n      burst_size_bytes: "
                "20000000\n";
  std::string limits;
  for (int i = 0; i < 40; ++i)
    limits += std::string(i == 0 ? "" : ", ") +
              "{path: ingestion.rate_limit_bytes, max: " + std::to_string(20'000'000 + i) + "}";
  const auto policy = policy_of(policy_text(
      "tenants:\n- {name: a, mode: enforce, selector: {}, key: overrides.yaml, format: overrides, "
      "limits: [" +
      limits +
      "]}\n- {name: b, mode: enforce, selector: {}, key: overrides.yaml, "
      "format: overrides}\n- {name: c, mode: audit, selector: {}, key: overrides.yaml, format: "
      "overrides}\n"));
  EXPECT_THAT(codes_of(validate(policy, create(overrides_map(ordinary)))),
              Not(Contains(too_costly)));
}

TEST(TextEffort, IsSpentByNamesThatAreChecked) {
  std::string deny;
  for (int i = 0; i < 500; ++i) deny += (i ? ", '*" : "'*") + std::to_string(i) + "x*y'";
  const auto decision = validate(declared_policy(", tenantIds: {deny: [" + deny + "]}"),
                                 create(config_map({{"tenants.yaml", many_declared(40'000)}})));
  EXPECT_THAT(codes_of(decision), Contains(too_costly));
  EXPECT_THAT(find_code(decision, too_costly)->what.message, HasSubstr("names of tenants"));
}

TEST(TextEffort, IsNotSpentOnFindingsThatNobodyReads) {
  const auto many = config_map({{"tenants.yaml", many_declared(49'000)}});
  const auto named = validate(declared_policy(", tenantIds: {maxLength: 1}"), create(many));
  EXPECT_FALSE(named.allowed);
  EXPECT_THAT(codes_of(named), Not(Contains(too_costly)));
  EXPECT_THAT(codes_of(named), Contains("tenants/more-findings"));
  const auto removed =
      validate(declared_policy(", changes: {removalAnnotation: example.com/remove}"),
               update(config_map({{"tenants.yaml", "tenants: []\n"}}), many));
  EXPECT_FALSE(removed.allowed);
  EXPECT_THAT(codes_of(removed), Not(Contains(too_costly)));
  EXPECT_LE(removed.findings.size(), 101U);
}

std::string tenants_of(int count, const std::string& rest) {
  std::string text = "overrides:\n";
  for (int i = 0; i < count; ++i) text += "  t" + std::to_string(i) + rest + ": {read: {}}\n";
  return text;
}

TEST(TextEffort, IsSpentByGlobsOnLongNames) {
  std::string except;
  for (int i = 0; i < 300; ++i) except += (i ? ", '*" : "'*") + std::to_string(i) + "x*y'";
  const auto with = [&](const std::string& more) { return policy_of(rules("a", 2'000'000, more)); };
  const auto named = with(", limits: [{path: read, forbidden: true, except: [" + except + "]}]");
  const auto changed =
      with(", changes: {maxChange: [{path: ingestion.rate_limit_bytes, percent: 50, tenants: [" +
           except + "]}]}");
  const auto text = tenants_of(90, std::string(900, 'n'));  // two warnings each
  EXPECT_THAT(find_code(validate(named, create(overrides_map(text))), too_costly)->what.message,
              HasSubstr("checking the limits"));
  EXPECT_THAT(find_code(validate(changed, create(overrides_map(text))), too_costly)->what.message,
              HasSubstr("comparing"));
}

TEST(TextEffort, IsSpentByLongListsUnderLimits) {
  std::string allowed;
  for (int i = 0; i < 200; ++i) allowed += (i ? ", x" : "x") + std::to_string(i);
  const auto policy = policy_of(
      rules("a", 2'000'000,
            ", limits: [{path: metrics_generator.processors, allowed: [" + allowed + "]}]"));
  std::string items;
  for (int i = 0; i < 40'000; ++i) items += "a,";
  const auto decision =
      validate(policy, create(overrides_map("overrides: {t: {metrics_generator: {processors: [" +
                                            items + "]}}}\n")));
  EXPECT_THAT(find_code(decision, too_costly)->what.message, HasSubstr("checking the limits"));
}

TEST(TextEffort, IsNotSpentOnPlaceholdersThatNobodyReadsAbout) {
  std::string text = "overrides:\n  t:\n    ingestion:\n";
  for (int i = 0; i < 10'000; ++i) text += "      ${A" + std::to_string(i) + "}: 1\n";
  std::string limits;
  for (int i = 0; i < 26; ++i) limits += "{path: ingestion.rate_limit_bytes, min: 1}, ";
  const auto policy = policy_of(
      policy_text("tempo: {expandEnv: true}\ntenants: [{name: a, mode: enforce, selector: {}, key: "
                  "overrides.yaml, format: overrides, limits: [" +
                  limits + "]}]\n"));
  const auto decision = validate(policy, create(overrides_map(text)));
  EXPECT_FALSE(decision.allowed);
  EXPECT_THAT(codes_of(decision), Not(Contains(too_costly)));
  EXPECT_LE(decision.findings.size(), 101U);
}

TEST(TextEffort, IsSpentOnceOnARemovalAnnotation) {
  std::string keys, data, names;
  Json before = Json::object(), after = Json::object();
  for (int i = 0; i < 6; ++i) {
    const auto key = "k" + std::to_string(i);
    keys += (i ? ", " : "") + key;
    before[key] = "overrides: {t: {}}\n";
    after[key] = "overrides: {}\n";
  }
  for (int i = 0; i < 50'000; ++i) names += std::to_string(i) + ",";
  const auto with = [&](std::uint64_t steps) {
    return policy_of(policy_text("textLimits: {steps: " + std::to_string(steps) +
                                 "}\ntenants: [{name: a, mode: enforce, "
                                 "selector: {}, keys: [" +
                                 keys +
                                 "], format: overrides, deleteProtection: true, changes: "
                                 "{removalAnnotation: example.com/remove}}]\n"));
  };
  const auto announced = [&](const std::string& list) {
    auto object = config_map(after);
    object["metadata"]["annotations"]["example.com/remove"] = list;
    return update(object, config_map(before));
  };
  EXPECT_TRUE(validate(with(600'000), announced(names + "t")).allowed);
  EXPECT_FALSE(validate(with(600'000), announced(names)).allowed);
  // Too long to be read, it announces nothing.
  EXPECT_FALSE(validate(with(200'000), announced(names + "t")).allowed);
}

TEST(TextAllowance, OfBytesIsSharedByAllKeys) {
  const std::string limits = "textLimits: {bytes: 150}\n";
  auto text = rules("a", 1'000'000);
  text.replace(text.find("textLimits"), text.find("tenants:") - text.find("textLimits"), limits);
  const auto policy = policy_of(text);
  EXPECT_TRUE(validate(policy, create(config_map({{"overrides.yaml", one_good_tenant}}))).allowed);
  const auto two =
      config_map({{"overrides.yaml", one_good_tenant}, {"more.yaml", one_good_tenant}});
  EXPECT_THAT(codes_of(validate(policy, create(two))), Contains("yaml/too-large"));
}

TEST(TextAllowance, OfNodesIsSharedByAllKeys) {
  auto text = rules("a", 1'000'000);
  text.replace(text.find("textLimits"), text.find("tenants:") - text.find("textLimits"),
               "textLimits: {nodes: 15}\n");
  const auto policy = policy_of(text);
  EXPECT_TRUE(validate(policy, create(config_map({{"overrides.yaml", one_good_tenant}}))).allowed);
  const auto two =
      config_map({{"overrides.yaml", one_good_tenant}, {"more.yaml", one_good_tenant}});
  EXPECT_THAT(codes_of(validate(policy, create(two))), Contains("yaml/too-many-nodes"));
}

}  // namespace
}  // namespace tempo_admission::policy
