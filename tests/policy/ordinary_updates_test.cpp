// What Helm, operators and people do every day, and no rule may refuse.
#include <gmock/gmock.h>

#include <string>
#include <string_view>

#include "policy/packed.hpp"
#include "policy/review.hpp"
#include "table.hpp"

namespace tempo_admission::policy::ordinary_updates_test {
namespace {

using testing::IsEmpty;

std::string tenants(const std::string& names) {
  std::string text = "overrides:\n";
  for (const char name : names)
    text += std::string("  team-") + name +
            ": {ingestion: {rate_limit_bytes: 9000000, burst_size_bytes: 30000000}}\n";
  return text;
}

std::string tempo(const std::string& path) {
  return "multitenancy_enabled: true\n" +
         (path.empty() ? "" : "overrides: {per_tenant_override_config: " + path + "}\n") +
         "storage: {trace: {backend: local, local: {path: /x}}}\n";
}

const std::string no_tenants = "overrides:\n";
const std::string own = tempo("/conf/overrides.yaml");

Json files(const std::string& overrides, const std::string& config) {
  return config_map({{"overrides.yaml", overrides}, {"tempo.yaml", config}});
}

Json with_label(Json object, const std::string& key, const std::string& value) {
  object["metadata"]["labels"][key] = value;
  return object;
}

Json with_key(Json object, const std::string& key, const std::string& text) {
  object["data"][key] = text;
  return object;
}

// The default policy, and one that also protects tenants, but lets anybody remove them.
Policy protecting(const std::string& more = "") {
  std::string text(*preset("default"));
  const std::string rule = "  key: overrides.yaml\n  format: overrides\n";
  text.insert(text.find(rule) + rule.size(),
              "  changes: {immutable: [ingestion.rate_limit_bytes]}\n" + more);
  return policy_of(text);
}

struct Change {
  std::string_view name;
  Json before;
  Json after;
};

std::string name_of(const testing::TestParamInfo<Change>& tested) {
  return std::string(tested.param.name);
}

class OrdinaryUpdate : public TableTest<Change> {
 protected:
  static std::vector<std::string> errors(const Policy& policy) {
    std::vector<std::string> found;
    for (const auto& finding :
         validate(policy, update(GetParam().after, GetParam().before)).findings)
      // A file under a new key is named, which test_other_keys.py covers.
      if (finding.rule == "overrides" && !is_about_loss(finding.what) &&
          finding.key != "runtime.yaml")
        found.push_back(finding.what.message);
    return found;
  }
};

TEST_EACH_ROW(OrdinaryUpdate, PassesWithoutAWordWhateverTheRuleProtects) {
  EXPECT_THAT(errors(default_policy()), IsEmpty());
  EXPECT_THAT(errors(protecting()), IsEmpty());
}

ROWS(Of, OrdinaryUpdate,
     {Change{"AnOperatorWhoseLastTenantGoes", files(tenants("a"), own),
             files(no_tenants, tempo(""))},
      Change{"ATempoYamlThatNamesNoFileForNoTenants", files(no_tenants, own),
             files(no_tenants, tempo(""))},
      Change{"ATempoYamlThatNamesAFileElsewhereForNoTenants", files(no_tenants, own),
             files(no_tenants, tempo("/external/limits.yaml"))},
      Change{"ATempoYamlThatMovesToASecret", files(tenants("a"), own), overrides_map(tenants("a"))},
      Change{"ATempoYamlThatTempoRefuses", files(tenants("a"), own),
             files(tenants("a"), own + "a: [\n")},
      Change{"ATempoYamlThatIsCorrected", files(tenants("a"), own + "a: [\n"),
             files(tenants("a"), own)},
      Change{"ATenantThatLokiHasToo",
             with_key(overrides_map(tenants("ab")), "loki.yaml",
                      "overrides:\n  team-b: {ingestion_rate_mb: 10}\n"),
             with_key(overrides_map(tenants("a")), "loki.yaml",
                      "overrides:\n  team-b: {ingestion_rate_mb: 10}\n")},
      Change{"ANameOverrideWithoutTenants", overrides_map(no_tenants),
             with_label(overrides_map(no_tenants), "app.kubernetes.io/name", "traces")},
      Change{"ANewKeyWithoutTenants", overrides_map(no_tenants),
             config_map({{"runtime.yaml", no_tenants}})}},
     name_of);

class UpdateOfValidFiles : public OrdinaryUpdate {};

TEST_EACH_ROW(UpdateOfValidFiles, PassesWhereNoTenantIsProtected) {
  // A new path of the overrides file needs a confirmation, because it may lose traces.
  static const Policy policy = policy_of(policy_text("extends: default\nlossMode: warn\n"));
  EXPECT_TRUE(validate(policy, update(GetParam().after, GetParam().before)).allowed);
}

// Large, but in no way an overrides file.
std::string dashboard() {
  std::string items = "0,0,0,";
  for (int i = 0; i < 16; ++i) items += items;  // by doubling: every test process runs this
  return "[" + items + "0]";
}

ROWS(Of, UpdateOfValidFiles,
     {Change{
          "FileAndPathTogether", files(tenants("a"), own),
          config_map({{"limits.yaml", tenants("a")}, {"tempo.yaml", tempo("/conf/limits.yaml")}})},
      Change{"ThePathAlone", files(tenants("a"), own),
             files(tenants("a"), tempo("/conf/limits.yaml"))},
      Change{"ATenantBesideALargeDashboard",
             with_key(overrides_map(tenants("ab")), "dash.json", dashboard()),
             with_key(overrides_map(tenants("a")), "dash.json", dashboard())}},
     name_of);

TEST(AReleaseWithoutTenants, IsInstalledChangedAndRemovedByAnybody) {
  const auto policy = protecting("  allowedChangers: [provisioner]\n  deleteProtection: true\n");
  const auto empty = overrides_map(no_tenants);
  EXPECT_TRUE(validate(policy, create(empty)).allowed);
  EXPECT_TRUE(validate(policy, update(overrides_map("overrides: {}\n"), empty)).allowed);
  EXPECT_TRUE(validate(policy, removal(empty)).allowed);
  for (const auto& review :
       {create(overrides_map(tenants("a"))), update(overrides_map(tenants("a")), empty),
        update(empty, overrides_map(tenants("a"))), removal(overrides_map(tenants("a"))),
        removal(overrides_map("overrides: [\n"))})
    EXPECT_FALSE(validate(policy, review).allowed);
}

TEST(ADeclarationWithoutTenants, IsFreeAsLongAsItDeclaresNothing) {
  const auto policy = policy_of(
      policy_text("mode: enforce\ntenants:\n- {name: declared, selector: {matchLabels: "
                  "{tempo-admission.io/tenants: 'true'}}, key: tenants.yaml, format: tenants, "
                  "allowedChangers: [provisioner]}\n"));
  const auto declared = [](const std::string& text) {
    return with_label(config_map({{"tenants.yaml", text}}), "tempo-admission.io/tenants", "true");
  };
  const auto empty = declared("tenants: []\n");
  const auto unlabelled = config_map({{"tenants.yaml", "tenants: []\n"}});
  for (const auto& review : {create(empty), update(unlabelled, empty), removal(empty)})
    EXPECT_TRUE(validate(policy, review).allowed);
  const std::string tokens =
      "tenants: []\naccess_policies:\n- {name: a, realms: [{tenant: b, cluster: c}], scopes: "
      "[traces:read]}\n";
  for (const auto& review : {create(declared(tokens)), update(declared(tokens), empty),
                             update(config_map({{"tenants.yaml", tokens}}), declared(tokens))})
    EXPECT_FALSE(validate(policy, review).allowed);
}

}  // namespace
}  // namespace tempo_admission::policy::ordinary_updates_test
