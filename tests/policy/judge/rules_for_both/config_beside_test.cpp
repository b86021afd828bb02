#include "policy/judge/rules_for_both/config_beside.hpp"

#include <gmock/gmock.h>

#include "policy/review.hpp"

namespace tempo_admission::policy::config_beside_test {
namespace {

using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

Policy policy_with(const std::string& of_tenants, const std::string& head = "") {
  const std::string selector = "  selector: {matchLabels: {app.kubernetes.io/name: tempo}}\n";
  return policy_of(policy_text("mode: enforce\nlossMode: off\n" + head +
                               "configs:\n- name: config\n" + selector +
                               "  key: tempo.yaml\ntenants:\n- name: overrides\n" + selector +
                               "  key: overrides.yaml\n  format: overrides\n" + of_tenants));
}

std::string reads(const std::string& file) {
  return "multitenancy_enabled: true\noverrides: {per_tenant_override_config: " + file + "}\n";
}

const std::string tenants =
    "overrides:\n  team-a: {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}}\n";
const std::string others =
    "overrides:\n  team-b: {ingestion: {rate_limit_bytes: 9000, burst_size_bytes: 9000}}\n";
const std::string own = reads("/conf/overrides.yaml");
const std::string evil = reads("/conf/evil.yaml");

Json both(const std::string& config, const std::string& overrides = tenants) {
  return config_map({{"tempo.yaml", config}, {"overrides.yaml", overrides}});
}

std::vector<std::string> errors(const Decision& decision) {
  std::vector<std::string> codes;
  for (const auto& finding : decision.findings)
    if (finding.what.severity == Severity::error) codes.push_back(finding.what.code);
  return codes;
}

// A rule that protects tenants.
const std::string guarded = "  changes: {immutable: [ingestion.rate_limit_bytes]}\n";
const std::string expands = "tempo: {expandEnv: true}\n";

TEST(TenantsOfARule, MustStayThoseThatTempoReads) {
  auto after = both(evil);
  after["data"]["evil.yaml"] = others;
  const auto decision = validate(policy_with(guarded), update(after, both(own)));
  EXPECT_THAT(errors(decision), ElementsAre("configmap/leaves-rule"));
  EXPECT_EQ(decision.denial->code, 403);
  EXPECT_TRUE(validate(policy_with(""), update(after, both(own))).allowed);
}

std::string words(const std::string& config) {
  const auto decision = validate(policy_with(guarded, expands), update(both(config), both(own)));
  const auto* found = find_code(decision, "configmap/leaves-rule");
  return found ? found->what.message + "; " + found->what.hint : "";
}

TEST(TenantsOfARule, AreNotReadAfterEachOfThese) {
  EXPECT_THAT(words(evil), HasSubstr("tempo.yaml names another file"));
  EXPECT_THAT(words(reads("\"${DIR}/evil.yaml\"")), HasSubstr("names another file"));
  EXPECT_THAT(words("multitenancy_enabled: true\n"), HasSubstr("tempo.yaml names no file"));
  for (const auto* path : {"\"${FILE}\"", "\"/conf/${NAME}.yaml\"", "\"${F:-/a/overrides.yaml}\""})
    EXPECT_THAT(words(reads(path)), HasSubstr("depends on the environment")) << path;
  EXPECT_THAT(words(evil), HasSubstr("a path that ends in /overrides.yaml"));
}

TEST(TenantsOfARule, MayBeReadFromAnotherDirectory) {
  for (const auto* path : {"/conf/overrides.yaml.gz", "/etc/overrides.yaml", "overrides.yaml",
                           "\"${DIR:-/conf}/overrides.yaml\"", "\"${A}/${B}/overrides.yaml\""})
    EXPECT_EQ(words(reads(path)), "") << path;
  EXPECT_EQ(words(own + "target: all\n"), "");
}

// Each tempo.yaml, beside a file with tenants and one without. "" means no tempo.yaml.
std::vector<Json> all_objects() {
  std::vector<Json> objects;
  for (const std::string& config :
       {std::string(), std::string("overrides: [\n"), own, evil,
        std::string("multitenancy_enabled: true\n"), reads("${FILE}"), reads("${DIR}/evil.yaml")})
    for (const std::string& text : {tenants, std::string("overrides: {}\n")}) {
      objects.push_back(both(config, text));
      if (config.empty()) objects.back()["data"].erase("tempo.yaml");
    }
  return objects;
}

// What the rule for tempo.yaml says does not count here.
bool is_refused(const Policy& policy, const Json& to, const Json& from) {
  const auto findings = validate(policy, update(to, from)).findings;
  return std::any_of(findings.begin(), findings.end(), [](const Finding& finding) {
    return finding.rule == "overrides" && finding.what.severity == Severity::error;
  });
}

// Whatever one update may not do, two may not do either.
TEST(TenantsOfARule, StayReadInTwoUpdatesToo) {
  const auto objects = all_objects();
  for (const auto* protection :
       {"  allowedChangers: [admin]\n", "  changes: {removalAnnotation: tempo.io/remove}\n"}) {
    const auto policy = policy_with(protection, expands);
    std::vector<std::vector<bool>> allows(objects.size());
    for (std::size_t from = 0; from < objects.size(); ++from)
      for (const auto& to : objects) allows[from].push_back(!is_refused(policy, to, objects[from]));
    for (std::size_t from = 0; from < objects.size(); ++from)
      for (std::size_t via = 0; via < objects.size(); ++via)
        for (std::size_t to = 0; to < objects.size(); ++to)
          ASSERT_TRUE(allows[from][to] || !allows[from][via] || !allows[via][to])
              << objects[from] << objects[via] << objects[to];
  }
}

TEST(TenantsOfARule, MayBeLeftByThoseWhoMayTakeThemOut) {
  const auto policy = policy_with("  allowedChangers: [admin]\n");
  EXPECT_TRUE(validate(policy, as_user(update(both(evil), both(own)), "admin")).allowed);
  EXPECT_FALSE(validate(policy, as_user(update(both(evil), both(own)), "jane")).allowed);
  const auto announced = policy_with("  changes: {removalAnnotation: tempo.io/remove}\n");
  auto after = both(evil);
  after["metadata"]["annotations"] = {{"tempo.io/remove", "team-a"}};
  EXPECT_TRUE(validate(announced, update(after, both(own))).allowed);
  EXPECT_FALSE(validate(announced, update(both(evil), both(own))).allowed);
}

// The environment decided before; now it is certain, or another reference.
TEST(TenantsOfARule, MayHaveBeenReadByAReference) {
  const auto policy = policy_with(guarded, expands);
  const auto before = both(reads("\"${FILE:-/conf/overrides.yaml}\""));
  EXPECT_FALSE(validate(policy, update(both(evil), before)).allowed);
  EXPECT_FALSE(
      validate(policy, update(both(reads("\"${FILE:-/conf/evil.yaml}\"")), before)).allowed);
  EXPECT_TRUE(validate(policy, update(both(own), before)).allowed);
  auto changed = before;
  changed["data"]["tempo.yaml"] = before["data"]["tempo.yaml"].get<std::string>() + "target: all\n";
  EXPECT_TRUE(validate(policy, update(changed, before)).allowed);
}

// Once it could not be read, nothing would be known of the next update.
TEST(TenantsOfARule, AreNotKnownToBeReadByAFileThatIsTooLarge) {
  const auto policy = policy_with(guarded, "textLimits: {nodes: 60}\n");
  std::string padding = "memberlist: {join_members: [";
  for (int i = 0; i < 60; ++i) padding += "a, ";
  const auto padded = both(own + padding + "]}\n");
  EXPECT_THAT(errors(validate(policy, update(padded, both(own)))),
              Contains("configmap/leaves-rule"));
  EXPECT_THAT(errors(validate(policy, update(both(evil), padded))),
              Contains("configmap/leaves-rule"));
  EXPECT_THAT(errors(validate(policy, update(both(own), padded))), IsEmpty());
}

const std::string strict =
    "severity: {configmap/overrides-not-read: error, configmap/single-tenant: error}\n";

TEST(FindingsAboutBothFiles, AreNewWhereOnlyTempoYamlChanges) {
  const auto policy = policy_with("  allowedChangers: [jane]\n", strict);
  EXPECT_THAT(errors(validate(policy, update(both(evil), both(own)))),
              ElementsAre("configmap/overrides-not-read"));
  const std::string single = "overrides: {per_tenant_override_config: /conf/overrides.yaml}\n";
  EXPECT_THAT(errors(validate(policy, update(both(single), both(own)))),
              ElementsAre("configmap/single-tenant"));
}

TEST(FindingsAboutBothFiles, AreOldWhereTheStoredObjectHasThem) {
  const auto policy = policy_with("", strict);
  auto labelled = both(evil);
  labelled["metadata"]["labels"]["team"] = "blue";
  for (const auto& after : {labelled, both(evil + "target: all\n")}) {
    const auto decision = validate(policy, update(after, both(evil)));
    EXPECT_THAT(errors(decision), IsEmpty()) << after;
    EXPECT_THAT(codes_of(decision), ElementsAre("configmap/overrides-not-read"));
  }
}

TEST(FindingsAboutBothFiles, TakeNoReferenceForAMissingField) {
  const auto policy = policy_with("", "tempo: {expandEnv: true}\n");
  for (const std::string config : {"${K}: 1\n", "overrides: ${O}\nmultitenancy_enabled: ${M}\n"})
    EXPECT_THAT(codes_of(validate(policy, create(both(config)))),
                Not(Contains(testing::StartsWith("configmap/"))))
        << config;
}

}  // namespace
}  // namespace tempo_admission::policy::config_beside_test
