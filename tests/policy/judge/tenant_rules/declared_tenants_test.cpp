#include "policy/judge/config_map_under_rule.hpp"

#include <gmock/gmock.h>

#include "policy/packed.hpp"
#include "policy/review.hpp"

namespace tempo_admission::policy::check_declared_tenants_test {
namespace {

constexpr const char* good = R"(tenants:
- {name: team-a}
access_policies:
- {name: write-team-a, realms: [{tenant: team-a, cluster: tempo}], scopes: [traces:write]}
tokens:
- {name: write-team-a, access_policy: write-team-a, expiration: "2027-01-01T00:00:00Z"}
)";

constexpr const char* dangling = R"(tenants:
- {name: team-a}
access_policies: []
tokens:
- {name: write-team-a, access_policy: write-team-b, expiration: "2027-01-01T00:00:00Z"}
)";

Json declared_map(const Json& data) {
  auto object = config_map(data);
  object["metadata"]["labels"] = {{"tempo-admission.io/tenants", "true"}};
  return object;
}

Json tenants_map(const std::string& text) {
  return declared_map({{"tenants.yaml", text}});
}

Policy policy_with(const std::string& more) {
  return policy_of(
      policy_text("mode: enforce\ntenants:\n- {name: declared, selector: {matchLabels: "
                  "{tempo-admission.io/tenants: 'true'}}, format: tenants, " +
                  more + "}\n"));
}

Json for_backend(const char* backend, const std::string& text) {
  auto object = tenants_map(text);
  object["metadata"]["annotations"] = {{"tempo-admission.io/backend", backend}};
  return object;
}

TEST(DeclaredTenants, AreJudgedForTheBackendOfTheirAnnotation) {
  const std::string text =
      "tenants: [{name: abc}]\naccess_policies: [{name: abc, scopes: [traces:read], realms: "
      "[{tenant: abc, label_policies: [{selector: '{a=\"b\"}'}]}]}]";
  const auto at_gateway = for_backend("gateway", text);
  const auto at_admin_api = for_backend("admin-api", text);
  EXPECT_FALSE(validate(default_policy(), create(at_gateway)).allowed);
  EXPECT_TRUE(validate(default_policy(), create(at_admin_api)).allowed);
  EXPECT_TRUE(validate(default_policy(), create(tenants_map(text))).allowed);
  EXPECT_FALSE(validate(default_policy(), update(at_gateway, at_admin_api)).allowed);
  EXPECT_TRUE(validate(default_policy(), update(at_gateway, tenants_map(text))).allowed);
}

TEST(DeclaredTenants, AreAllowedWhereEverythingFits) {
  const auto decision = validate(default_policy(), create(tenants_map(good)));
  EXPECT_TRUE(decision.allowed);
  EXPECT_THAT(decision.findings, testing::IsEmpty());
  EXPECT_EQ(decision.tempo_accepts, std::nullopt);
  EXPECT_EQ(decision.tempo_version, std::nullopt);
  EXPECT_EQ(
      audit_value(decision, "tenant-changes"),
      "added team-a; added token write-team-a: access_policy=write-team-a "
      "expiration=2027-01-01T00:00:00Z status=active; added access policy write-team-a: "
      "scope=traces:write status=active tenant=team-a@tempo; added tenant team-a: status=active");
}

TEST(DeclaredTenants, AreRefusedWhereAReferenceDangles) {
  const auto decision = validate(default_policy(), create(tenants_map(dangling)));
  EXPECT_FALSE(decision.allowed);
  EXPECT_EQ(decision.findings.at(0).key, "tenants.yaml");
}

TEST(DeclaredTenants, AreOneWholeOverSeveralKeys) {
  const std::string text(good);
  const auto cut = text.find("access_policies:");
  const auto object =
      declared_map({{"tenants.yaml", text.substr(0, cut)}, {"access.yaml", text.substr(cut)}});
  EXPECT_TRUE(validate(policy_with("keys: [tenants.yaml, access.yaml]"), create(object)).allowed);
}

TEST(DeclaredTenants, MustNotHaveATokenBesideThem) {
  const auto decision = validate(
      default_policy(),
      create(declared_map({{"tenants.yaml", good},
                           {"note", "use glc_eyJvIjoiMTIzNDU2IiwibiI6InRva2VuIn0abcdefgh"}})));
  EXPECT_NE(find_code(decision, "declared/secret-in-clear"), nullptr);
  EXPECT_FALSE(decision.allowed);
}

// Assembled here, so that secret scanners do not report this file.
const std::string stray = std::string("glc") + "_AbCdEfGh12345678IjKlMnOp";

Position place_of_secret(const Json& object) {
  const auto decision = validate(default_policy(), create(object));
  const auto* found = find_code(decision, "declared/secret-in-clear");
  return found ? found->what.position : Position{};
}

TEST(DeclaredTenants, SayWhereTheTokenBesideThemStands) {
  EXPECT_EQ(
      place_of_secret(declared_map({{"tenants.yaml", good}, {"note", "a\ntoken = " + stray}})),
      (Position{2, 9}));
}

TEST(DeclaredTenants, MustNotHaveATokenInBinaryData) {
  auto object = tenants_map(good);
  object["binaryData"] = {{"note", base64("\n" + stray)}};
  EXPECT_EQ(place_of_secret(object), (Position{2, 1}));
}

TEST(DeclaredTenants, TakeATokenThatComesBesideAnOldTextForNew) {
  const auto before = tenants_map(good);
  const auto after = declared_map({{"tenants.yaml", good}, {"note", stray}});
  EXPECT_FALSE(validate(default_policy(), update(after, before)).allowed);
  EXPECT_TRUE(validate(default_policy(), update(after, after)).allowed);
}

TEST(DeclaredTenants, RatchetAnUnchangedText) {
  auto after = tenants_map(dangling);
  after["metadata"]["annotations"] = {{"note", "x"}};
  EXPECT_TRUE(validate(default_policy(), update(after, tenants_map(dangling))).allowed);
  EXPECT_FALSE(validate(policy_with("key: tenants.yaml, ratchet: false"),
                        update(after, tenants_map(dangling)))
                   .allowed);
}

// Breaks each demand of `tightened`.
const std::string lax = R"(tenants:
- {name: shop, secretNamespace: old}
- {name: billing}
access_policies:
- {name: both, realms: [{tenant: shop}, {tenant: billing}], scopes: [traces:read, traces:write]}
tokens:
- {name: one, access_policy: both}
- {name: two, access_policy: both, expiration: "2099-01-01T00:00:00Z"}
- {name: off, access_policy: both, status: inactive}
- {name: last, access_policy: both}
)";
const std::string tightened =
    "key: tenants.yaml, tenantIds: {allow: [billing]}, "
    "declared: {requireExpiration: true, secretNamespaces: [apps]}";

std::string with(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

bool allows(const std::string& after, const std::string& before = lax,
            const std::string& rule = tightened) {
  return validate(policy_with(rule), update(tenants_map(after), tenants_map(before))).allowed;
}

const std::string revoked = with(lax, "name: one,", "name: one, status: inactive,");

TEST(DeclaredTenants, OldErrorsDoNotBlockAnUpdateThatOnlyTakesAccessAway) {
  for (const auto& after :
       {revoked, with(lax, "name: shop,", "name: shop, status: inactive,"),
        with(lax, "- {name: one, access_policy: both}\n", ""), with(lax, "{tenant: shop}, ", ""),
        with(lax, ", traces:write", ""), with(lax, "2099", "2098")})
    EXPECT_TRUE(allows(after)) << after;
}

TEST(DeclaredTenants, OldErrorsBlockARevocationThatAlsoAddsSomething) {
  for (const auto& after :
       {with(revoked, "name: last", "name: new"), with(revoked, "2099", "2100"),
        with(revoked, "both, status: inactive", "both"), with(revoked, ": old", ": apps"),
        with(revoked, "- {name: billing}", "- {name: billing}\n- {name: new}"),
        with(revoked, ", {tenant: billing}", ""), revoked + "colour: red\n",
        with(revoked, "- {name: billing}\n", ""), lax + "# no change\n", revoked + "["})
    EXPECT_FALSE(allows(after)) << after;
}

TEST(DeclaredTenants, ARevocationInheritsErrorsBehindTheCap) {
  std::string more;
  for (int i = 0; i < 300; ++i)
    more += "- {name: token-" + std::to_string(i) + ", access_policy: both}\n";
  EXPECT_TRUE(allows(revoked + more, lax + more));
  EXPECT_FALSE(allows(revoked + more + "- {name: new, access_policy: both}\n", lax + more));
}

TEST(DeclaredTenants, ARevocationInheritsOnlyTheStoredCredential) {
  EXPECT_TRUE(allows(revoked + "# " + stray, lax + "# " + stray));
  EXPECT_FALSE(allows(revoked + "# " + stray + "X", lax + "# " + stray));
}

TEST(DeclaredTenants, ARevocationObeysTheRulesOnChanges) {
  EXPECT_FALSE(allows(revoked, lax, tightened + ", allowedChangers: [nobody]"));
  EXPECT_FALSE(allows(revoked, lax, tightened + ", ratchet: false"));
  EXPECT_FALSE(allows("tenants: [{name: shop, secretNamespace: old}]", lax,
                      tightened + ", changes: {removalAnnotation: tempo.io/remove}"));
}

TEST(DeclaredTenants, GoOnlyWhenAnnounced) {
  const auto policy =
      policy_with("key: tenants.yaml, changes: {removalAnnotation: tempo.io/remove}");
  auto after = tenants_map("tenants: []\n");
  EXPECT_NE(find_code(validate(policy, update(after, tenants_map(good))), "tenants/removed"),
            nullptr);
  after["metadata"]["annotations"] = {{"tempo.io/remove", "team-a"}};
  EXPECT_EQ(find_code(validate(policy, update(after, tenants_map(good))), "tenants/removed"),
            nullptr);
}

TEST(DeclaredTenants, AreProtectedFromDeletionWhereThePolicySaysSo) {
  const auto policy = policy_with("key: tenants.yaml, deleteProtection: true");
  EXPECT_FALSE(validate(policy, removal(tenants_map(good))).allowed);
  EXPECT_TRUE(validate(default_policy(), removal(tenants_map(good))).allowed);
}

TEST(DeclaredTenants, ObeyNameRules) {
  const auto decision = validate(policy_with("key: tenants.yaml, tenantIds: {allow: ['b-*']}"),
                                 create(tenants_map(good)));
  EXPECT_NE(find_code(decision, "tenants/name-not-allowed"), nullptr);
}

TEST(DeclaredTenants, HoldExpiryAgainstTheMomentThatIsGiven) {
  const auto policy = policy_with("key: tenants.yaml, declared: {maxLifetimeDays: 30}");
  const auto body = create(tenants_map(good)).dump();
  admission::Admitter admitter;
  const auto judge_at = [&](std::chrono::sys_days day) {
    return admitter.admit(policy, kube::Phase::validate, {.bytes = body, .slack = 0}, nullptr, day)
        .decision.allowed;
  };
  EXPECT_FALSE(judge_at(std::chrono::year(2026) / 1 / 1));
  EXPECT_TRUE(judge_at(std::chrono::year(2026) / 12 / 15));
}

// A cap on what is described must not change what is decided.
TEST(DeclaredTenants, ErrorsBehindTheCapStillDeny) {
  const auto policy = policy_of(
      policy_text("mode: enforce\nseverity: {declared/unknown-field: warning}\ntenants:\n"
                  "- {name: declared, selector: {matchLabels: "
                  "{tempo-admission.io/tenants: 'true'}}, format: tenants, key: tenants.yaml}\n"));
  std::string text = "tenants:\n- name: team-a\n  status: sleeping\n";
  EXPECT_FALSE(validate(policy, create(tenants_map(text))).allowed);
  std::string unknown;
  for (int i = 0; i < 300; ++i) unknown += "f" + std::to_string(i) + ": 1\n";
  EXPECT_FALSE(validate(policy, create(tenants_map(unknown + text))).allowed);
  EXPECT_TRUE(validate(policy, create(tenants_map(unknown + "tenants: []\n"))).allowed);
}

// Neither can be read, so both are empty to the judge: that does not make them the same.
TEST(DeclaredTenants, AnUnreadableTextIsNeverTheStoredOne) {
  const auto unreadable = [](const char* base64) {
    auto object = declared_map(Json::object());
    object["binaryData"] = {{"tenants.yaml", base64}};
    return object;
  };
  EXPECT_FALSE(validate(default_policy(), update(unreadable("!"), unreadable(""))).allowed);
}

TEST(DeclaredTenants, AreStillJudgedByTheUpdateThatTakesThemOutOfTheRule) {
  auto after = tenants_map(dangling);
  after["metadata"]["labels"] = Json::object();
  const auto codes = codes_of(validate(default_policy(), update(after, tenants_map(good))));
  EXPECT_THAT(codes, testing::Contains("declared/unknown-policy"));
  EXPECT_THAT(codes, testing::Contains("configmap/leaves-rule"));
}

TEST(DeclaredTenants, CannotLeaveTheRuleWhileTheTextStays) {
  auto unlabelled = tenants_map(good);
  unlabelled["metadata"]["labels"] = Json::object();
  for (const auto& after : {unlabelled, declared_map({{"renamed.yaml", good}})})
    EXPECT_THAT(codes_of(validate(default_policy(), update(after, tenants_map(good)))),
                testing::Contains("configmap/leaves-rule"));
  EXPECT_TRUE(validate(default_policy(), update(declared_map({{"notes", "x"}}), tenants_map(good)))
                  .allowed);
}

TEST(DeclaredTenants, AreProtectedFromBeingEmptied) {
  const auto policy = policy_with("keys: [tenants.yaml], deleteProtection: true");
  EXPECT_FALSE(validate(policy, update(tenants_map("tenants: []\n"), tenants_map(good))).allowed);
}

}  // namespace
}  // namespace tempo_admission::policy::check_declared_tenants_test
