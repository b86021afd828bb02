// Both back ends end a token by the same rule, and an ended password never works again.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include "draws.hpp"
#include "servers.hpp"
#include "table.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/provision/provision.hpp"

namespace tempo_admission::provision::ended_tokens_test {
namespace {

using Json = nlohmann::json;
using Names = std::set<std::string>;
using testing::HasSubstr;
using testing::IsEmpty;

const Names all_tenants = {"maps", "news", "video"};

bool intersect(const Names& a, const Names& b) {
  return std::ranges::any_of(a, [&](const std::string& name) { return b.contains(name); });
}

// A declaration of the token "desk" with the access policy "reads".
struct Revision {
  Names realms = {"maps"};
  Names inactive = {};  // This can have the names of tenants, the access policy and the token.
  bool has_token = true;
  std::string secret_namespace = "here";

  // This is the model: the tenants that the token's passwords must open.
  [[nodiscard]] Names access() const {
    if (!has_token || inactive.contains("desk") || inactive.contains("reads")) return {};
    Names tenants = realms;
    std::erase_if(tenants, [&](const std::string& tenant) { return inactive.contains(tenant); });
    return tenants;
  }

  [[nodiscard]] Json declaration() const {
    const auto entry = [&](const std::string& name, Json fields = Json::object()) {
      fields.update({{"name", name}, {"status", inactive.contains(name) ? "inactive" : "active"}});
      return fields;
    };
    Json declared = {{"tokens", Json::array()}};
    for (const std::string& tenant : all_tenants) declared["tenants"].push_back(entry(tenant));
    Json policy = entry("reads", {{"scopes", {"traces:read"}}});
    for (const std::string& tenant : realms) policy["realms"].push_back({{"tenant", tenant}});
    declared["access_policies"].push_back(policy);
    if (has_token)
      declared["tokens"].push_back(
          entry("desk", {{"access_policy", "reads"}, {"secretNamespace", secret_namespace}}));
    return declared;
  }
};

struct Release {
  explicit Release(Backend backend) : servers(backend) {}

  Outcome deploy(const Json& declaration, const policy::Policy& policy = built_in_policy()) {
    servers.declare(declaration.dump());
    Dependencies dependencies = servers.dependencies();
    dependencies.admin_api = [&](const client::Request& request) {
      const bool is_refused = request.method == "PUT" && !unwritable.empty() &&
                              request.target.find(unwritable) != std::string::npos;
      return is_refused ? client::Response{503} : servers.admin_api(request);
    };
    return apply(servers.settings, policy, dependencies);
  }

  [[nodiscard]] std::string password(const std::string& namespace_name = "here") const {
    return servers.value_in(secret_path(namespace_name, "tempo-token-desk"), "password");
  }

  [[nodiscard]] Names opened_by(const std::string& password) const {
    return servers.settings.backend == Backend::gateway ? opened_at_gateway(password)
                                                        : opened_at_server(password);
  }

  [[nodiscard]] Names opened_at_gateway(const std::string& password) const {
    Names tenants;
    std::istringstream file(
        servers.value_in(secret_path("tempo", "tempo-gateway-htpasswd"), ".htpasswd"));
    for (std::string line; std::getline(file, line);) {
      if (line.find(':' + crypto::salted_sha1(password, "desk")) == std::string::npos) continue;
      std::istringstream listed(line.substr(0, line.find('.')));
      for (std::string tenant; std::getline(listed, tenant, '|');) tenants.insert(tenant);
    }
    return tenants;
  }

  [[nodiscard]] Names opened_at_server(const std::string& password) const {
    Names tenants;
    for (const auto& [path, token] : servers.admin) {
      if (token.value("token", "none") != password || !is_active(path) ||
          !is_active("accesspolicies/reads"))
        continue;
      for (const Json& realm : servers.admin.at("accesspolicies/reads")["realms"])
        if (const std::string tenant = realm["tenant"]; is_active("tenants/" + tenant))
          tenants.insert(tenant);
    }
    return tenants;
  }

  [[nodiscard]] bool is_active(const std::string& path) const {
    return servers.admin.at(path)["status"] == "active";
  }

  Servers servers;
  std::string unwritable;  // The admin API fails each update whose path has this text.
};

Revision draw_next(const std::vector<Revision>& revisions, std::mt19937& random) {
  const std::vector<std::string> names = {"maps", "news", "video", "reads", "desk"};
  Revision next = revisions.back();
  const auto toggle = [&](Names& set, unsigned count) {
    const std::string& name = names.at(random() % count);
    if (set.erase(name) == 0) set.insert(name);
  };
  if (random() % 6 == 0) return revisions.at(random() % revisions.size());
  if (random() % 4 == 0) next.inactive.clear();
  for (auto count = random() % 3; count > 0; --count) toggle(next.inactive, 5);
  for (auto count = random() % 3; count > 0; --count) toggle(next.realms, 3);
  if (next.realms.empty()) next.realms = all_tenants;
  next.has_token = random() % 12 != 0;
  if (random() % 8 == 0) next.secret_namespace = random() % 2 == 0 ? "here" : "there";
  return next;
}

void play_history(Backend backend, unsigned seed) {
  std::mt19937 random(seed);
  Release release(backend);
  release.servers.lists_everything = seed % 2 == 0;
  std::vector<Revision> revisions(1);
  (void)release.deploy(revisions.back().declaration());
  Names living = {release.password()};
  Names ended;
  for (int step = 0; step < 40 && !testing::Test::HasFailure(); ++step) {
    const Revision last = revisions.back();
    const Revision next = draw_next(revisions, random);
    revisions.push_back(next);
    SCOPED_TRACE(last.declaration().dump() + " -> " + next.declaration().dump());
    EXPECT_THAT(release.deploy(next.declaration()).problems, IsEmpty());

    // Only the gateway ends a token whose active tenants are swapped within its realms in one step.
    const bool survives_swap = backend == Backend::admin_api && !next.access().empty() &&
                               intersect(last.realms, next.realms);
    if (!intersect(last.access(), next.access()) && !survives_swap) ended.merge(living);
    if (!next.access().empty()) living.insert(release.password(next.secret_namespace));
    for (const std::string& password : living)
      EXPECT_EQ(release.opened_by(password), next.access());
    for (const std::string& password : ended) EXPECT_THAT(release.opened_by(password), IsEmpty());
  }
}

using AnyStatuses = TableTest<Backend>;

// --gtest_random_seed=N tries other histories.
TEST_EACH_ROW(AnyStatuses, GiveEachPasswordTheAccessOfTheModel) {
  const auto first = static_cast<unsigned>(GTEST_FLAG_GET(random_seed)) * 1000;
  for (unsigned seed = first; seed < first + draws(10U, 60U) && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    play_history(GetParam(), seed);
  }
}

TEST_EACH_ROW(AnyStatuses, EndNoTokenWithAMisspeltReference) {
  Release release(GetParam());
  const Revision shared{.realms = {"maps", "news"}};
  (void)release.deploy(shared.declaration());
  const std::string password = release.password();
  for (const char* path : {"/tokens/0/access_policy", "/access_policies/0/realms/1/tenant"}) {
    Json misspelt = Revision{.realms = shared.realms, .inactive = {"maps"}}.declaration();
    misspelt[Json::json_pointer(path)] = "nwes";
    (void)release.deploy(misspelt);
    (void)release.deploy(shared.declaration());
    EXPECT_EQ(release.opened_by(password), shared.realms) << path;
  }
}

ROWS(Backends, AnyStatuses, {Backend::gateway, Backend::admin_api});

struct TokenInAdminApi : testing::Test {
  Release release{Backend::admin_api};
  std::string password;

  void SetUp() override {
    (void)release.deploy(Revision().declaration());
    password = release.password();
  }
};

TEST_F(TokenInAdminApi, SurvivesAnotherReleaseThatDeactivatesItsTenant) {
  release.servers.admin["tenants/maps"]["status"] = "inactive";
  (void)release.deploy(Revision().declaration());
  EXPECT_EQ(release.opened_by(password), Names{"maps"});
}

TEST_F(TokenInAdminApi, ThatCannotBeEndedOnlyWarnsAndHoldsUpNoTenant) {
  release.unwritable = "tokens/";
  const Outcome outcome = release.deploy(Revision{.inactive = {"maps"}}.declaration());
  EXPECT_FALSE(release.is_active("tenants/maps"));
  EXPECT_THAT(outcome.problems.at(0).message, HasSubstr("its password can return"));
  EXPECT_TRUE(outcome.has_only_warnings());
}

TEST_F(TokenInAdminApi, HoldsUpNoTenantUnderAPolicyThatForbidsTheDeclaration) {
  const auto strict = policy::load_policy(
      "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
      "tenants: [{name: declared-tenants, declared: {requireExpiration: true}}]\n");
  release.unwritable = "tokens/";
  const Json declared = Revision{.inactive = {"maps"}}.declaration();
  const Outcome outcome = release.deploy(declared, strict.value().policy);
  EXPECT_FALSE(release.is_active("tenants/maps"));
  EXPECT_THAT(outcome.problems, testing::Each(testing::Field(&Problem::is_tolerable, true)));
}

TEST_F(TokenInAdminApi, FailsTheRunIfItKeepsAccessOrWasRevokedItself) {
  release.unwritable = "tokens/";
  Json moved = Revision().declaration();
  moved["access_policies"].push_back(moved["access_policies"][0]);
  moved["access_policies"][1].update({{"name", "paused"}, {"status", "inactive"}});
  moved["tokens"][0]["access_policy"] = "paused";
  for (const Json& declared : {moved, Revision{.inactive = {"maps", "desk"}}.declaration()})
    EXPECT_FALSE(release.deploy(declared).problems.at(0).is_tolerable);
  release.unwritable = "tenants/";
  EXPECT_FALSE(release.deploy(Revision().declaration()).has_only_warnings());
}

TEST_F(TokenInAdminApi, OfAnEarlierNamespaceIsRecordedWhileItIsDeclared) {
  const Revision moved{.secret_namespace = "there"};
  (void)release.deploy(moved.declaration());
  release.servers.stored.erase(secret_path("tempo", "tenants-issued"));  // 0.6.0 kept no record.
  (void)release.deploy(moved.declaration());
  EXPECT_EQ(release.opened_by(password), Names{"maps"});
  (void)release.deploy(Revision{.has_token = false}.declaration());
  EXPECT_THAT(release.opened_by(password), IsEmpty());
}

}  // namespace
}  // namespace tempo_admission::provision::ended_tokens_test
