// A run reports the passwords that it replaces because the password file has lost them.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "servers.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/provision/provision.hpp"

namespace tempo_admission::provision::lost_passwords_test {
namespace {

using testing::ElementsAre;
using testing::IsEmpty;

struct LostPasswords : testing::Test {
  Servers servers{Backend::gateway};

  void SetUp() override { ASSERT_THAT(run("{name: desk, access_policy: reads}"), IsEmpty()); }

  // Declares the token "grafana" and `more_tokens`. Returns the tokens that the run reports.
  std::vector<std::string> run(const std::string& more_tokens) {
    servers.declare(
        "tenants: [{name: maps}]\n"
        "access_policies: [{name: reads, realms: [{tenant: maps}], scopes: [traces:read]}]\n"
        "tokens: [{name: grafana, access_policy: reads}, " +
        more_tokens + "]\n");
    const Outcome outcome = apply(servers.settings, built_in_policy(), servers.dependencies());
    EXPECT_EQ(outcome.problems.size(), servers.forbidden.size());
    return outcome.replaced_passwords;
  }

  void delete_password_file() {
    servers.stored.erase(secret_path("tempo", "tempo-gateway-htpasswd"));
  }
};

TEST_F(LostPasswords, OnlyTokensThatHadAPasswordAreReportedAndOnlyOnce) {
  delete_password_file();
  const std::string tokens =
      "{name: desk, access_policy: reads}, {name: new, access_policy: reads}";
  EXPECT_THAT(run(tokens), ElementsAre("desk", "grafana"));
  EXPECT_THAT(run(tokens), IsEmpty());
}

TEST_F(LostPasswords, TheRunThatReplacesAPasswordReportsItEvenIfAnotherCreatedTheFile) {
  delete_password_file();
  servers.forbidden = {secret_path("tempo", "tempo-token-desk")};
  EXPECT_THAT(run("{name: desk, access_policy: reads}"), ElementsAre("grafana"));
  servers.forbidden.clear();
  EXPECT_THAT(run("{name: desk, access_policy: reads}"), ElementsAre("desk"));
}

TEST_F(LostPasswords, ANewPasswordThatTheDeclarationAsksForIsNotReported) {
  for (const std::string ended :
       {"", "{name: desk, access_policy: reads, status: inactive}",
        "{name: desk, access_policy: reads, expiration: '2020-01-01T00:00:00Z'}",
        "{name: desk, access_policy: reads, rotation: {generation: 2, oldValueUntil: "
        "'2020-01-01T00:00:00Z'}}"}) {
    const std::string before =
        servers.value_in(secret_path("tempo", "tempo-token-desk"), "password");
    EXPECT_THAT(run(ended), IsEmpty()) << ended;
    EXPECT_THAT(run("{name: desk, access_policy: reads}"), IsEmpty()) << ended;
    EXPECT_NE(servers.value_in(secret_path("tempo", "tempo-token-desk"), "password"), before);
  }
}

TEST_F(LostPasswords, ARevocationThatHasLeftTheFullRecordIsNotTakenForALoss) {
  std::string tokens;
  for (int number = 100; number <= 200; ++number)
    tokens += "{name: job-" + std::to_string(number) + ", access_policy: reads},";
  for (const std::string& declared : {tokens, std::string(), tokens})
    EXPECT_THAT(run(declared), IsEmpty());
}

}  // namespace
}  // namespace tempo_admission::provision::lost_passwords_test
