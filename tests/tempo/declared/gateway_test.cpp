// What is different for a declaration whose backend is the gateway.
#include <gmock/gmock.h>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo/declared/judged_declaration.hpp"
#include "tempo_admission/tempo/declared_tenants.hpp"

namespace tempo_admission::tempo::declared {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;
using testing::StartsWith;

std::vector<std::string> told_at(std::string_view backend, const std::string& text) {
  DeclaredTenantsSettings settings;
  settings.backend = backend;
  settings.allowed_admin_policies = settings.allowed_wildcard_policies = {"all"};
  return told(text, settings);
}

std::string with_grant(const std::string& realm, const std::string& scope = "traces:read") {
  return "tenants: [{name: abc}]\naccess_policies:\n- name: all\n  realms: [" + realm +
         "]\n  scopes: [" + scope + "]\n";
}

std::string with_tenant(const std::string& name) {
  return "tenants: [{name: '" + name + "'}]\naccess_policies: [{name: all, realms: [{tenant: '" +
         name + "'}], scopes: [traces:read]}]";
}

TEST(DeclaredAtGateway, TakesTheNamesOfExistingTenants) {
  for (const auto* name : {"qa", "1", "team_a", "Prod", "b4af845939374d6b9f0e1c2d3e4f5a6b"}) {
    EXPECT_THAT(told_at(gateway_backend, with_tenant(name)), IsEmpty()) << name;
    EXPECT_THAT(told_at(admin_api_backend, with_tenant(name)), Not(IsEmpty())) << name;
    EXPECT_THAT(told_at("", with_tenant(name)), Not(IsEmpty())) << name;
    const auto objects =
        read_declared_objects({{"tenants.yaml", with_tenant(name)}}, {}, gateway_backend);
    EXPECT_TRUE(objects && objects->tenants.contains(name)) << name;
  }
}

TEST(DeclaredAtGateway, RefusesNamesThatBreakAUserName) {
  for (const auto& name : std::vector<std::string>{"prod.eu", "..", "a|b", "a:b", "a b", "a/b", "",
                                                   "é", std::string(65, 'a')})
    EXPECT_THAT(told_at(gateway_backend, with_tenant(name)),
                ElementsAre("declared/bad-name tenants[0].name 1:18"))
        << name;
  EXPECT_THAT(told_at(gateway_backend, with_tenant("overrides")),
              ElementsAre(StartsWith("declared/reserved-name")));
}

TEST(DeclaredAtGateway, StillFindsCredentials) {
  for (const auto& text :
       {with_tenant("glc_abcdefghijklmnopqrstuvwx"),
        with_tenant("b4af845939374d6b9f0e1c2d3e4f5a6bb4af845939374d6b9f0e1c2d3e4f5a6b"),
        std::string("tenants: [{name: a, display_name: b4af845939374d6b9f0e1c2d3e4f5a6b}]")})
    EXPECT_THAT(told_at(gateway_backend, text), Contains(StartsWith("declared/secret-in-clear")));
}

TEST(DeclaredAtGateway, ReportsWhatProvisioningRefuses) {
  std::string many;
  for (int i = 0; i < 1025; ++i) many += "{tenant: abc},";
  const std::vector<std::pair<std::string, std::string>> cases = {
      {with_grant("{tenant: abc}", "admin"), "access_policies[0].scopes[0] 5:12"},
      {with_grant("{tenant: '*'}"), "access_policies[0].realms[0].tenant 4:21"},
      {with_grant("{tenant: abc, label_policies: [{selector: '{a=\"b\"}'}]}"),
       "access_policies[0].realms[0].label_policies[0].selector 4:54"},
      {with_grant(many), "access_policies[0].name 3:9"}};
  for (const auto& [text, place] : cases) {
    EXPECT_THAT(told_at(gateway_backend, text), ElementsAre("declared/unenforceable " + place));
    EXPECT_THAT(told_at(admin_api_backend, text), IsEmpty());
    EXPECT_THAT(told_at("", text), IsEmpty());
    EXPECT_FALSE(read_declared_objects({{"a", text}}, {}, gateway_backend));
    EXPECT_TRUE(read_declared_objects({{"a", text}}, {}, admin_api_backend));
  }
}

TEST(DeclaredForABackend, MustNotBeEmpty) {
  for (const std::string_view backend : {gateway_backend, admin_api_backend}) {
    EXPECT_THAT(told_at(backend, "tenants: []"), ElementsAre("declared/unenforceable  0:0"));
    EXPECT_FALSE(read_declared_objects({{"a", "tenants: []"}}, {}, backend));
  }
  EXPECT_THAT(told_at("", "tenants: []"), IsEmpty());
}

TEST(DeclaredAtGateway, DoesNotCallUnreadableTextEmpty) {
  EXPECT_THAT(told_at(gateway_backend, "tenants: ["), ElementsAre(StartsWith("yaml/syntax")));
}

}  // namespace
}  // namespace tempo_admission::tempo::declared
