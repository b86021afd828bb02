// With the admin API, a token that leaves the declaration is deactivated if the record has it.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <utility>
#include <vector>

#include "servers.hpp"
#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/provision/provision.hpp"

namespace tempo_admission::provision::removed_tokens_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

const std::string record = secret_path("tempo", "tenants-issued");
const std::string desk = "{name: desk, access_policy: reads}";
const std::string wall = "{name: wall, access_policy: reads}";

std::string declaration(const std::string& tokens) {
  return "tenants: [{name: maps}]\n"
         "access_policies: [{name: reads, realms: [{tenant: maps}], scopes: [traces:read]}]\n"
         "tokens: [" +
         tokens + "]\n";
}

struct RemovedTokens : testing::Test {
  Servers servers{Backend::admin_api};

  void SetUp() override { run(desk + ',' + wall); }

  Outcome run_stored(const policy::Policy& policy = built_in_policy()) {
    return apply(servers.settings, policy, servers.dependencies());
  }

  Outcome run(const std::string& tokens, const policy::Policy& policy = built_in_policy()) {
    servers.declare(declaration(tokens));
    return run_stored(policy);
  }

  void annotate(const std::string& key, const std::string& value) {
    servers.stored[Servers::config_map]["metadata"]["annotations"]["tempo-admission.io/" + key] =
        value;
  }

  // Returns the declared names of the active tokens.
  [[nodiscard]] std::vector<std::string> active() const {
    std::vector<std::string> names;
    for (const auto& [path, object] : servers.admin)
      if (path.starts_with("tokens/") && object["status"] == "active")
        names.push_back(object["display_name"]);
    return names;
  }
};

TEST_F(RemovedTokens, AreDeactivatedWithoutTheirSecretsAndLeaveTheRecord) {
  servers.forbidden = {secret_path("tempo", "tempo-token-wall")};
  const Outcome outcome = run(desk);
  EXPECT_THAT(outcome.problems, IsEmpty());
  EXPECT_THAT(outcome.undeclared, IsEmpty());
  EXPECT_THAT(active(), ElementsAre("desk"));
  EXPECT_THAT(servers.value_in(record, "tokens"), Not(HasSubstr("wall")));
}

TEST_F(RemovedTokens, AreRecordedBeforeTheyAreCreated) {
  servers.declare(declaration("{name: lab, access_policy: reads}"));
  Dependencies dependencies = servers.dependencies();
  dependencies.admin_api = [&](const client::Request& request) {
    const bool is_recorded = servers.value_in(record, "tokens").find(" lab\n") != std::string::npos;
    EXPECT_TRUE(request.method != "POST" || is_recorded);
    return servers.admin_api(request);
  };
  (void)apply(servers.settings, built_in_policy(), dependencies);
  EXPECT_THAT(active(), ElementsAre("lab"));
}

TEST_F(RemovedTokens, AreRecordedInOneWriteHoweverManyAreIssued) {
  std::string tokens = desk + ',' + wall;
  for (int i = 0; i < 20; ++i)
    tokens += ",{name: lab-" + std::to_string(i) + ", access_policy: reads}";
  servers.declare(declaration(tokens));
  int record_writes = 0;
  Dependencies dependencies = servers.dependencies();
  dependencies.kubernetes = [&, send = dependencies.kubernetes](const client::Request& request) {
    if (request.method == "PATCH" && request.target.starts_with(record)) ++record_writes;
    return send(request);
  };
  EXPECT_THAT(apply(servers.settings, built_in_policy(), dependencies).problems, IsEmpty());
  EXPECT_EQ(active().size(), 22U);
  EXPECT_EQ(record_writes, 1);
}

TEST_F(RemovedTokens, OfAnotherClusterWithTheSameOwnerAreOnlyReported) {
  const auto our_cluster = std::exchange(servers.stored, {});
  EXPECT_EQ(run("{name: lab, access_policy: reads}").undeclared.size(), 2U);
  servers.stored = our_cluster;
  EXPECT_EQ(run(desk).undeclared.size(), 1U);
  EXPECT_THAT(active(), ElementsAre("desk", "lab"));
}

TEST_F(RemovedTokens, AreAdoptedFromTheirSecretsWhileTheyAreDeclared) {
  servers.stored.erase(record);
  EXPECT_TRUE(run(desk).has_undeclared_own_token);
  run("");
  EXPECT_THAT(active(), ElementsAre("wall"));
}

TEST_F(RemovedTokens, NeverIncludeAForeignTokenThatWasWrittenIntoTheRecord) {
  servers.admin["tokens/other"] = {
      {"name", "other"}, {"display_name", "other"}, {"status", "active"}, {"etag", 1}};
  TextBuffer encoded;
  append_base64(encoded, servers.value_in(record, "tokens") + "other gone\n");
  servers.stored[record]["data"]["tokens"] = encoded.take();
  run(desk);
  EXPECT_THAT(active(), ElementsAre("desk", "other"));
}

TEST_F(RemovedTokens, AreDeactivatedEvenIfThePolicyForbidsTheDeclaration) {
  const auto strict = policy::load_policy(
      "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\nextends: default\n"
      "tenants: [{name: declared-tenants, declared: {requireExpiration: true}}]\n");
  EXPECT_TRUE(run(desk, strict.value().policy).problems.at(0).is_tolerable);
  EXPECT_THAT(active(), ElementsAre("desk"));
}

TEST_F(RemovedTokens, AreKeptIfTheDeclarationIsEmptyBrokenOrPartlyStored) {
  for (const std::string& text : {std::string("tenants: []"), declaration(desk) + "colour: red"}) {
    servers.declare(text);
    EXPECT_THAT(run_stored().problems, Not(IsEmpty()));
  }
  servers.declare(declaration(desk));
  annotate("limits", "absent@1");
  EXPECT_THAT(run_stored().problems.back().message, HasSubstr("held back: deactivate token wall"));
  EXPECT_THAT(active(), ElementsAre("desk", "wall"));
}

TEST_F(RemovedTokens, AreKeptOnlyIfTheKeyWithoutAValueMayHaveDroppedThem) {
  servers.declare(declaration(desk));
  annotate("valueless-keys", "tokens");
  EXPECT_THAT(run_stored().problems.at(0).message, HasSubstr("tokens has no value"));
  EXPECT_THAT(active(), ElementsAre("desk", "wall"));
  annotate("valueless-keys", "tenantsByName");
  EXPECT_THAT(run_stored().problems, IsEmpty());
  EXPECT_THAT(active(), ElementsAre("desk"));
}

TEST_F(RemovedTokens, WithAnUnreadableRecordFailTheRunButHoldUpNoOtherRevocation) {
  servers.forbidden = {record};
  const std::string ended = "{name: desk, access_policy: reads, status: inactive}";
  EXPECT_TRUE(run(ended + ',' + wall).problems.at(0).is_tolerable);
  EXPECT_THAT(active(), ElementsAre("wall"));
  EXPECT_FALSE(run(ended).problems.at(0).is_tolerable);
}

}  // namespace
}  // namespace tempo_admission::provision::removed_tokens_test
