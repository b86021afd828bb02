#include "tempo_admission/provision/provision.hpp"
#include <algorithm>
#include <cstddef>
#include <map>
#include <string>
#include <vector>
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/policy/load_policy.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/outcome.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "servers.hpp"
#include "table.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/dependencies.hpp"

namespace tempo_admission::provision::provision_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;
using testing::Not;

const std::string token_secret = secret_path("tempo", "tempo-token-one");
const std::string password_file = secret_path("tempo", "tempo-gateway-htpasswd");

std::string declaration(
    const std::string& policy = "realms: [{tenant: team-a}], scopes: [traces:read]",
    const std::string& token = "") {
  return "tenants: [{name: team-a}, {name: team-b}]\naccess_policies: [{name: reads, " + policy +
         "}]\ntokens: [{name: one, access_policy: reads, " + token + "}]\n";
}

policy::Policy policy_with(const std::string& more) {
  return policy::load_policy(
             "apiVersion: tempo-admission.io/v1alpha1\nkind: Policy\n"
             "tenants:\n- name: declared\n  key: tenants.yaml\n  format: tenants\n"
             "  selector: {matchLabels: {tempo-admission.io/tenants: \"true\"}}\n" +
             more)
      .value()
      .policy;
}

// Returns the problems.
std::vector<std::string> run(Servers& servers, const std::string& text,
                             const policy::Policy& policy = built_in_policy()) {
  servers.declare(text);
  std::vector<std::string> problems;
  for (const Problem& problem : apply(servers.settings, policy, servers.dependencies()).problems)
    problems.push_back(problem.subject.text() + ": " + problem.message);
  return problems;
}

struct EitherBackend : TableTest<Backend> {
  Servers servers{GetParam()};
};
ROWS(Backends, EitherBackend, {Backend::gateway, Backend::admin_api});

TEST_EACH_ROW(EitherBackend, APlanWritesNothing) {
  servers.declare(declaration());
  const Outcome outcome = plan(servers.settings, built_in_policy(), servers.dependencies());
  EXPECT_EQ(outcome.actions.back().verb, "issue");
  EXPECT_EQ(servers.writes, 0);
}

Outcome plan_for(Servers& servers, const std::string& text) {
  const Proposal proposal{{{"tempo-admission.io/tenants", "true"}}, {}, {{"tenants.yaml", text}}};
  return plan(servers.settings, built_in_policy(), servers.dependencies(), &proposal);
}

TEST_EACH_ROW(EitherBackend, AProposalIsPlannedAsIfItWereStored) {
  const auto ended =
      declaration("realms: [{tenant: team-a}], scopes: [traces:read]", "status: inactive");
  for (const std::string& text : {declaration(), ended, ended + "unknown: 1\n", declaration()}) {
    const int writes = servers.writes;
    const Outcome proposed = plan_for(servers, text);
    EXPECT_EQ(servers.writes, writes);
    servers.declare(text);
    const Outcome stored = plan(servers.settings, built_in_policy(), servers.dependencies());
    const auto summary = [](const Outcome& outcome) {
      std::string lines = outcome.hash;
      for (const Action& action : outcome.actions) lines += action.verb + action.subject.text();
      for (const Problem& problem : outcome.problems) lines += problem.message;
      return lines;
    };
    EXPECT_EQ(summary(proposed), summary(stored));
    EXPECT_NE(summary(proposed), proposed.hash);
    run(servers, text);
  }
}

TEST_EACH_ROW(EitherBackend, AnErrorMeansNoWriteEvenInAuditMode) {
  EXPECT_THAT(run(servers, declaration(),
                  policy_with("  mode: audit\n  declared: {requireExpiration: true}\n")),
              ElementsAre(HasSubstr("the declaration has errors")));
  EXPECT_EQ(servers.writes, 0);
}

TEST_EACH_ROW(EitherBackend, NoPolicyExcusesADanglingReference) {
  EXPECT_THAT(run(servers, declaration("realms: [{tenant: nobody}], scopes: [traces:read]"),
                  policy_with("severity: {declared/unknown-tenant: warning}\n")),
              ElementsAre(HasSubstr(
                  "declared/unknown-tenant, which must be fixed even if the policy accepts it")));
}

TEST_EACH_ROW(EitherBackend, WhatNoRuleJudgesIsNotProvisioned) {
  EXPECT_THAT(run(servers, declaration(), policy_with("exempt: {namespaces: [tempo]}\n")),
              ElementsAre(HasSubstr("no rule of the policy judges it")));
}

TEST_EACH_ROW(EitherBackend, ARuleAboutWhoMayChangeTenantsIsLeftToTheWebhook) {
  EXPECT_THAT(run(servers, declaration(), policy_with("  allowedChangers: [alice]\n")), IsEmpty());
}

TEST(AdminApi, ASecretThatWasCopiedToItsNewNamespaceKeepsItsToken) {
  Servers servers(Backend::admin_api);
  run(servers, declaration());
  const int writes = servers.writes;
  const auto moved =
      declaration("realms: [{tenant: team-a}], scopes: [traces:read]", "secretNamespace: apps");
  servers.stored[secret_path("apps", "tempo-token-one")] = servers.stored.at(token_secret);
  EXPECT_THAT(run(servers, moved), IsEmpty());
  EXPECT_EQ(servers.writes, writes);
}

TEST_EACH_ROW(EitherBackend, ATokenThatHasExpiredGetsANewValueWhenItIsExtended) {
  const std::string reads = "realms: [{tenant: team-a}], scopes: [traces:read]";
  run(servers, declaration(reads, "expiration: 2031-01-01T00:00:00Z"));
  const std::string first = servers.value_in(token_secret, "password");
  servers.now += std::chrono::years(2);
  run(servers, declaration(reads, "expiration: 2031-01-01T00:00:00Z"));
  EXPECT_THAT(run(servers, declaration(reads, "expiration: 2040-01-01T00:00:00Z")), IsEmpty());
  EXPECT_NE(servers.value_in(token_secret, "password"), first);
}

TEST_EACH_ROW(EitherBackend, TheSecretOfAnotherDeclarationIsLeftAlone) {
  run(servers, declaration());
  servers.stored[token_secret]["metadata"]["labels"]["tempo-admission.io/owner"] = "other.tenants";
  EXPECT_THAT(run(servers, declaration()),
              ElementsAre(HasSubstr("lacks the label tempo-admission.io/owner=tempo.tenants")));
}

TEST(Gateway, RefusesWhatNginxCannotEnforceWhateverThePolicySays) {
  const auto allowing = policy_with(
      "  declared: {adminPolicies: [reads], wildcardPolicies: [reads]}\n"
      "severity: {declared/unenforceable: warning}\n");
  for (const auto& [text, why] : std::map<std::string, std::string>{
           {declaration("realms: [{tenant: team-a}], scopes: [admin]"), "the scope admin"},
           {declaration("realms: [{tenant: '*'}], scopes: [traces:read]"), "the tenant \"*\""},
           {declaration("realms: [{tenant: team-a, label_policies: [{selector: '{a=\"b\"}'}]}], "
                        "scopes: [traces:read]"),
            "label policies"},
           {"tenants: []", "is empty"}}) {
    Servers servers(Backend::gateway);
    EXPECT_THAT(run(servers, text, allowing), ElementsAre(HasSubstr(why)));
    EXPECT_EQ(servers.writes, 0);
  }
}

TEST(Gateway, AUserNameWorksForAsLongAsTheAccessPolicyCoversIt) {
  Servers servers(Backend::gateway);
  run(servers, declaration());
  run(servers, declaration("realms: [{tenant: team-a}, {tenant: team-b}], scopes: [traces:read]"));
  EXPECT_EQ(servers.value_in(token_secret, "username"), "team-a|team-b.read.one");
  EXPECT_THAT(servers.value_in(password_file, ".htpasswd"), HasSubstr("\nteam-a.read.one:"));
  servers.forbidden = {token_secret};
  run(servers, declaration("realms: [{tenant: team-b}], scopes: [traces:read]"));
  EXPECT_THAT(servers.value_in(password_file, ".htpasswd"), Not(HasSubstr("team-a")));
}

TEST(Gateway, ASecretThatWasCopiedToItsNewNamespaceKeepsItsValue) {
  Servers servers(Backend::gateway);
  run(servers, declaration());
  const std::string copy = secret_path("apps", "tempo-token-one");
  servers.stored[copy] = servers.stored.at(token_secret);
  EXPECT_THAT(run(servers, declaration("realms: [{tenant: team-a}], scopes: [traces:read]",
                                       "secretNamespace: apps")),
              IsEmpty());
  EXPECT_EQ(servers.stored.at(copy), servers.stored.at(token_secret));
}

TEST(Gateway, APasswordNeverPassesToAnotherTenantEvenIfItHasNotWorkedYet) {
  for (const bool has_worked : {true, false}) {
    Servers servers(Backend::gateway);
    servers.declare(declaration());
    Dependencies dependencies = servers.dependencies();
    dependencies.kubernetes = [&](const client::Request& request) {
      const bool is_cut = !has_worked && servers.stored.contains(token_secret);
      return is_cut ? client::Response{403} : servers.kubernetes(request);
    };
    (void)apply(servers.settings, built_in_policy(), dependencies);
    const std::string first = servers.value_in(token_secret, "password");
    ASSERT_NE(first, "");
    EXPECT_THAT(run(servers, declaration("realms: [{tenant: team-b}], scopes: [traces:read]")),
                IsEmpty());
    EXPECT_THAT(servers.value_in(password_file, ".htpasswd"),
                testing::AllOf(HasSubstr("\nteam-b.read.one:"),
                               Not(HasSubstr(crypto::salted_sha1(first, "one")))));
  }
}

TEST(Gateway, ALostPasswordFileRevivesNoValue) {
  Servers servers(Backend::gateway);
  run(servers, declaration());
  const std::string first = servers.value_in(token_secret, "password");
  servers.stored.erase(password_file);
  EXPECT_THAT(run(servers, declaration()), IsEmpty());
  EXPECT_NE(servers.value_in(token_secret, "password"), first);
}

const std::string reads_a = "realms: [{tenant: team-a}], scopes: [traces:read]";
const std::string reads_both =
    "realms: [{tenant: team-a}, {tenant: team-b}], scopes: [traces:read]";

// The token `one` works for team-a.
bool works(const Servers& servers) {
  const std::string password = servers.value_in(token_secret, "password");
  for (const auto& [path, object] : servers.admin)
    if (object.value("token", "") == password) return object["status"] == "active";
  return servers.value_in(password_file, ".htpasswd")
             .find("team-a.read.one:" + crypto::salted_sha1(password, "one")) != std::string::npos;
}

TEST_EACH_ROW(EitherBackend, ADeclarationWithAnErrorRevokesOnlyWhatItSaysHasEnded) {
  const std::string broken = "realms: [{tenant: nobody}], scopes: [traces:reed]";
  for (const auto& [text, ends] :
       std::map<std::string, bool>{{declaration(broken, "status: inactive"), true},
                                   {declaration(broken, "expiration: 2029-01-01T00:00:00Z"), true},
                                   {"tokens: [{name: one, status: inactive}, {name: one}]", true},
                                   {declaration(broken, "expiration: 2031-01-01T00:00:00Z"), false},
                                   {declaration(reads_a, "status: inactve"), false},
                                   {declaration(reads_a, "expiration: yesterday"), false},
                                   {"tokens: [{name: two, access_policy: reads}]", false},
                                   {"tokens: [", false}}) {
    SCOPED_TRACE(text);
    Servers fresh(GetParam());
    run(fresh, declaration());
    const int writes = fresh.writes;
    EXPECT_THAT(run(fresh, text), ElementsAre(HasSubstr("the declaration has errors")));
    EXPECT_EQ(works(fresh), !ends);
    EXPECT_EQ(fresh.writes, writes + (ends ? 1 : 0));
  }
}

TEST_EACH_ROW(EitherBackend, ADeclarationThatNoRuleJudgesStillRevokes) {
  run(servers, declaration());
  run(servers, declaration(reads_a, "status: inactive"),
      policy_with("exempt: {namespaces: [tempo]}\n"));
  EXPECT_FALSE(works(servers));
}

TEST_EACH_ROW(EitherBackend, OnlyAProblemThatLeavesNobodyTooMuchAccessIsTolerable) {
  const auto tolerable_after = [&](const std::string& text, const Dependencies& dependencies) {
    servers.declare(text);
    return apply(servers.settings, built_in_policy(), dependencies).problems.at(0).is_tolerable;
  };
  run(servers, declaration());
  servers.stored.erase(token_secret);
  EXPECT_TRUE(tolerable_after(declaration(), servers.dependencies()));
  EXPECT_FALSE(tolerable_after(declaration(reads_a, "colour: red"), servers.dependencies()));
  Dependencies reading = servers.dependencies();
  for (Send* send : {&reading.kubernetes, &reading.admin_api})
    *send = [real = *send](const client::Request& request) {
      return request.method == "GET" ? real(request) : client::Response{403};
    };
  EXPECT_FALSE(tolerable_after(declaration(reads_a, "status: inactive"), reading));
}

TEST_EACH_ROW(EitherBackend, TheBackendOfTheRunDecidesWhichTenantNamesAreValid) {
  const auto problems = run(servers, "tenants: [{name: qa}, {name: team_a}, {name: Prod}]");
  EXPECT_EQ(problems.empty(), GetParam() == Backend::gateway);
}

TEST(Gateway, ADeclarationWithAnErrorTakesInactiveTenantsAndPoliciesAwayAndAddsNothing) {
  Servers servers(Backend::gateway);
  run(servers, declaration(reads_both));
  run(servers,
      "tenants: [{name: team-b, status: inactive}]\n"
      "access_policies: [{name: reads, realms: [{tenant: team-c}], scopes: [traces:write]}]\n"
      "tokens: [{name: one, access_policy: reads}, {name: \"a\\nb\", access_policy: reads}]");
  EXPECT_THAT(servers.value_in(password_file, ".htpasswd"),
              testing::MatchesRegex("#[^\n]*\nteam-a\\.read\\.one:[^\n]*\n"));
  run(servers, declaration(reads_a + ", status: inactive, colour: red"));
  EXPECT_FALSE(works(servers));
}

TEST(Gateway, ARevocationIsAnnouncedAndRecordedBeforeAnyTokensSecretIsRead) {
  Servers servers(Backend::gateway);
  run(servers, declaration());
  std::string renamed = declaration();
  servers.declare(renamed.replace(renamed.find("name: one"), 9, "name: two"));
  Dependencies dependencies = servers.dependencies();
  std::vector<std::string> announced;
  dependencies.announce_revocation = [&](const Action& action, const std::string&) {
    announced.push_back(action.subject.name + (works(servers) ? " works" : " is dead"));
  };
  dependencies.kubernetes = [&](const client::Request& request) {
    EXPECT_FALSE(request.target.ends_with("tempo-token-two") && works(servers));
    return servers.kubernetes(request);
  };
  EXPECT_THAT(apply(servers.settings, built_in_policy(), dependencies).problems, IsEmpty());
  EXPECT_THAT(announced, ElementsAre("one works"));
  EXPECT_EQ(servers.stored[password_file]["metadata"]["annotations"]["tempo-admission.io/revoked"],
            "2030-01-01T00:00:00Z one: not declared\n");
}

TEST(Gateway, ADeadlineInTheMiddleOfARetryIsAsTolerableAsWhatWasRetried) {
  for (const std::string& failing : {token_secret, password_file}) {
    Servers servers(Backend::gateway);
    servers.declare(declaration());
    Dependencies dependencies = servers.dependencies();
    bool is_over = false;
    dependencies.kubernetes = [&](const client::Request& request) {
      is_over = is_over || (request.method != "GET" && request.target.starts_with(failing));
      return is_over ? client::Response{504} : servers.kubernetes(request);
    };
    const Outcome outcome = apply(servers.settings, built_in_policy(), dependencies);
    EXPECT_FALSE(outcome.could_read);
    EXPECT_EQ(std::ranges::all_of(outcome.problems, &Problem::is_tolerable),
              failing == token_secret);
  }
}

TEST(Gateway, AnOlderPasswordFileDoesNotKeepAReplacedValueAlive) {
  Servers servers(Backend::gateway);
  run(servers, declaration());
  const auto backup = servers.stored.at(password_file)["data"];
  run(servers, declaration(reads_a, "status: inactive"));
  run(servers, declaration());
  const std::string second = servers.value_in(token_secret, "password");
  servers.stored[password_file]["data"] = backup;
  EXPECT_THAT(run(servers, declaration()), IsEmpty());
  EXPECT_EQ(servers.value_in(token_secret, "password"), second);
  EXPECT_TRUE(works(servers));
}

// Declares tokens that all have the first `tenants` tenants.
std::string shared_by(int tenants, int tokens) {
  nlohmann::json declared = {{"access_policies", {{{"name", "all"}, {"scopes", {"traces:read"}}}}}};
  for (int number = 0; number < tenants; ++number) {
    const std::string name = std::string(56, 'a') + std::to_string(1000 + number);
    declared["tenants"].push_back({{"name", name}});
    declared["access_policies"][0]["realms"].push_back({{"tenant", name}});
  }
  for (int number = 0; number < tokens; ++number)
    declared["tokens"].push_back(
        {{"name", "token-" + std::to_string(number)}, {"access_policy", "all"}});
  return declared.dump();
}

TEST(Gateway, ATokenKeepsItsFirstUserNameAndItsLastNine) {
  Servers servers(Backend::gateway);
  std::vector<std::string> names;
  for (int tenants = 1; tenants <= 20; ++tenants) {
    run(servers, shared_by(tenants, 1));
    names.push_back(servers.value_in(secret_path("tempo", "tempo-token-token-0"), "username"));
  }
  const std::string file = servers.value_in(password_file, ".htpasswd");
  for (std::size_t at = 0; at < names.size(); ++at)
    EXPECT_EQ(file.find('\n' + names[at] + ':') != std::string::npos, at == 0 || at > 10) << at;
}

TEST(Gateway, OldUserNamesNeverMakeTheSecretTooLargeToTakeATenantAway) {
  Servers servers(Backend::gateway);
  for (const int tenants : {62, 63, 64, 65, 64})
    EXPECT_THAT(run(servers, shared_by(tenants, 60)), IsEmpty());
  std::size_t bytes = 0;
  for (const auto& [key, value] : servers.stored[password_file]["data"].items())
    bytes += servers.value_in(password_file, key).size();
  EXPECT_LT(bytes, 1U << 20);
  EXPECT_THAT(servers.log, HasSubstr("old user names are dropped"));
}

TEST(AdminApi, ADeclarationChangesOnlyItsOwnTokens) {
  Servers servers(Backend::admin_api);
  const auto add = [&](const std::string& name, const char* policy) {
    servers.admin["tokens/" + name] = {
        {"name", name}, {"status", "active"}, {"access_policy", policy}, {"etag", 1}};
  };
  add("one_0badcafe_0123456789ab", "reads");
  add("one_0123456789ab", "theirs");
  EXPECT_THAT(run(servers, declaration()), IsEmpty());
  add("one", "theirs");
  add("one_aaaaaaaaaaaa", "reads");
  add("one_bbbbbbbbbbbb", "former");
  auto& noted = servers.stored[token_secret]["metadata"]["annotations"];
  noted["tempo-admission.io/token"] = "one_bbbbbbbbbbbb";
  noted["tempo-admission.io/abandoned-token"] = "one_0badcafe_0123456789ab";
  run(servers, declaration(reads_a, "status: inactive"));
  std::vector<std::string> active;
  for (const auto& [path, object] : servers.admin)
    if (path.starts_with("tokens/") && object["status"] == "active") active.push_back(path);
  EXPECT_THAT(active, ElementsAre("tokens/one", "tokens/one_0123456789ab",
                                  "tokens/one_0badcafe_0123456789ab"));
}

TEST(AdminApi, ASecretCannotNameAnotherTokenForDeactivation) {
  Servers servers(Backend::admin_api);
  servers.admin["tokens/other"] = {{"name", "other"}, {"status", "active"}, {"etag", 1}};
  run(servers, declaration());
  servers.stored[token_secret]["metadata"]["annotations"]["tempo-admission.io/abandoned-token"] =
      "other";
  run(servers, declaration());
  EXPECT_EQ(servers.admin["tokens/other"]["status"], "active");
}

TEST(AdminApi, AValueThatTheServerDoesNotKnowIsKept) {
  Servers servers(Backend::admin_api);
  run(servers, declaration());
  const auto secret = servers.stored.at(token_secret);
  servers.admin.clear();
  EXPECT_THAT(run(servers, declaration()), ElementsAre(HasSubstr("does not show the token")));
  EXPECT_EQ(servers.stored.at(token_secret), secret);
}

}  // namespace
}  // namespace tempo_admission::provision::provision_test
