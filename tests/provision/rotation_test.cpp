// A token's second value, and the end of its first.
#include <gmock/gmock.h>
#include <gtest/gtest.h>
#include <chrono>
#include <string>
#include <utility>
#include <vector>

#include "servers.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/provision/provision.hpp"

namespace tempo_admission::provision::rotation_test {
namespace {

using testing::ElementsAre;
using testing::HasSubstr;
using testing::IsEmpty;

const std::string token_secret = secret_path("tempo", "tempo-token-one");
const std::string password_file = secret_path("tempo", "tempo-gateway-htpasswd");

// The servers' clock starts a day before this time.
std::string rotation(int generation, const std::string& until = "2030-01-02T00:00:00Z") {
  return "rotation: {generation: " + std::to_string(generation) + ", oldValueUntil: '" + until +
         "'}";
}

struct Rotation : testing::Test {
  using Login = std::pair<std::string, std::string>;

  Servers servers{Backend::gateway};
  Login first;

  void SetUp() override {
    run("");
    first = held();
  }

  void declare(const std::string& token) {
    servers.declare(
        "tenants: [{name: team-a}]\n"
        "access_policies: [{name: reads, realms: [{tenant: team-a}], scopes: [traces:read]}]\n"
        "tokens: [{name: one, access_policy: reads, " +
        token + "}]\n");
  }

  // Returns the problems.
  std::vector<std::string> run(const std::string& token) {
    declare(token);
    std::vector<std::string> problems;
    for (const Problem& each :
         apply(servers.settings, built_in_policy(), servers.dependencies()).problems)
      problems.push_back(each.message);
    return problems;
  }

  [[nodiscard]] Login held() const {
    return {servers.value_in(token_secret, "username"), servers.value_in(token_secret, "password")};
  }

  [[nodiscard]] bool works(const Login& login) const {
    const std::string file = servers.value_in(password_file, ".htpasswd");
    const std::string user = '\n' + login.first + ':';
    const auto line = file.find(user + crypto::salted_sha1(login.second, "one"));
    return line != std::string::npos && line == file.find(user);
  }
};

TEST_F(Rotation, TheOldValueWorksUntilItsTime) {
  EXPECT_THAT(run(rotation(2)), IsEmpty());
  const Login second = held();
  EXPECT_NE(second.second, first.second);
  EXPECT_EQ(servers.value_in(token_secret, "next-password"), "");
  servers.now += std::chrono::days(1) - std::chrono::seconds(1);
  run(rotation(2));
  EXPECT_TRUE(works(first));
  servers.now += std::chrono::seconds(1);
  run(rotation(2));
  EXPECT_FALSE(works(first));
  run(rotation(2, "2031-01-01T00:00:00Z"));
  EXPECT_FALSE(works(first));
  EXPECT_EQ(held(), second);
  EXPECT_TRUE(works(second));
}

TEST_F(Rotation, TheSecretWorksAfterEveryRequest) {
  declare(rotation(2));
  Dependencies dependencies = servers.dependencies();
  dependencies.kubernetes = [&](const client::Request& request) {
    const auto answer = servers.kubernetes(request);
    EXPECT_TRUE(works(held()));
    return answer;
  };
  EXPECT_THAT(apply(servers.settings, built_in_policy(), dependencies).problems, IsEmpty());
  EXPECT_NE(held(), first);
}

TEST_F(Rotation, ATimeThatHasPassedReplacesTheValueAtOnce) {
  EXPECT_THAT(run(rotation(2, "2020-01-01T00:00:00Z")), IsEmpty());
  EXPECT_FALSE(works(first));
  EXPECT_NE(held().second, first.second);
  EXPECT_TRUE(works(held()));
}

TEST_F(Rotation, ARevocationEndsBothValuesInOneWrite) {
  run(rotation(2));
  const int writes = servers.writes;
  run(rotation(2) + ", status: inactive");
  EXPECT_EQ(servers.writes, writes + 1);
  EXPECT_FALSE(works(first) || works(held()));
}

const std::string later = "2030-01-03T00:00:00Z";

TEST_F(Rotation, EachOldValueWorksUntilItsOwnTime) {
  run(rotation(2));
  const Login second = held();
  EXPECT_THAT(run(rotation(3, later)), IsEmpty());
  EXPECT_NE(held(), second);
  EXPECT_TRUE(works(first) && works(second) && works(held()));
  servers.now += std::chrono::days(1);
  run(rotation(3, later));
  EXPECT_FALSE(works(first));
  EXPECT_TRUE(works(second));
}

TEST_F(Rotation, NoOldValueOutlastsTheNewestTimeEvenAfterARollback) {
  run(rotation(2, later));
  const Login second = held();
  run(rotation(3));
  servers.now += std::chrono::days(1);
  const Servers before = servers;
  for (const std::string& declared : {rotation(3), rotation(2, later), std::string()}) {
    servers = before;
    run(declared);
    EXPECT_FALSE(works(first) || works(second)) << declared;
    EXPECT_TRUE(works(held()));
  }
}

TEST_F(Rotation, ATimeThatIsExtendedIsThePromise) {
  run(rotation(2));
  run(rotation(2, later));
  run(rotation(3, later));
  servers.now += std::chrono::days(1);
  run(rotation(3, later));
  EXPECT_TRUE(works(first));
}

TEST_F(Rotation, ARollbackKeepsTheNewestValueAndThePromise) {
  run(rotation(3));
  const Login newest = held();
  EXPECT_THAT(run(""), IsEmpty());
  EXPECT_THAT(run(rotation(2)), ElementsAre(HasSubstr("already has generation 3")));
  EXPECT_TRUE(works(first));
  servers.now += std::chrono::days(1);
  run("");
  EXPECT_EQ(held(), newest);
  EXPECT_TRUE(works(newest));
  EXPECT_FALSE(works(first));
}

const std::string past = "2020-01-01T00:00:00Z";

TEST_F(Rotation, APastTimeAfterARollbackReplacesTheValueOnce) {
  for (const std::string& rolled_back : {rotation(2), rotation(3), rotation(2, past)}) {
    run(rolled_back);
    run("");
    const Login leaked = held();
    EXPECT_THAT(run(rotation(2, past)), IsEmpty());
    EXPECT_FALSE(works(first) || works(leaked)) << rolled_back;
    EXPECT_TRUE(works(held()));
    const int writes = servers.writes;
    run(rotation(2, past));
    EXPECT_EQ(servers.writes, writes);
  }
}

TEST_F(Rotation, APastTimeAfterARollbackEndsTheValueDespiteAnError) {
  run(rotation(2));
  run("");
  run(rotation(2, past) + ", x: 1");
  EXPECT_FALSE(works(held()));
}

TEST_F(Rotation, APlannedOneThatIsRepeatedAfterItsTimeKeepsTheValue) {
  run(rotation(2));
  const Login second = held();
  run("");
  servers.now += std::chrono::days(7);
  EXPECT_THAT(run(rotation(2)), IsEmpty());
  EXPECT_TRUE(works(second));
}

TEST_F(Rotation, AnErrorThatHidesItIsNotARollback) {
  run(rotation(2, past));
  const Login second = held();
  run("rotaton: {}");
  run(rotation(2, past));
  EXPECT_TRUE(works(second));
}

TEST_F(Rotation, ANewNamespaceGetsAFurtherValueAndARotationEndsBoth) {
  const std::string apps = "secretNamespace: apps, ";
  const std::string path = secret_path("apps", "tempo-token-one");
  EXPECT_THAT(run(apps), IsEmpty());
  const Login moved{servers.value_in(path, "username"), servers.value_in(path, "password")};
  EXPECT_TRUE(works(first) && works(moved));
  const int writes = servers.writes;
  EXPECT_THAT(run(""), IsEmpty());
  EXPECT_EQ(servers.writes, writes);
  servers.stored.erase(path);
  EXPECT_THAT(run(apps), ElementsAre(HasSubstr("does not hold it")));
  run(rotation(2));
  EXPECT_TRUE(works(first) && works(moved));
  servers.now += std::chrono::days(1);
  run(rotation(2));
  EXPECT_FALSE(works(first) || works(moved));
}

TEST_F(Rotation, ADeclarationWithAnErrorEndsTheOldValueOnlyAtItsTime) {
  run(rotation(2));
  const Login second = held();
  for (const std::string& broken :
       {std::string("x: 1"), rotation(3) + ", x: 1", rotation(2, "soon")}) {
    EXPECT_THAT(run(broken), ElementsAre(HasSubstr("has errors")));
    EXPECT_TRUE(works(first)) << broken;
  }
  servers.now += std::chrono::days(1);
  run(rotation(2) + ", x: 1");
  EXPECT_FALSE(works(first));
  EXPECT_EQ(held(), second);
  EXPECT_TRUE(works(second));
}

TEST_F(Rotation, ALostSecretGetsTheNewValue) {
  servers.stored.erase(token_secret);
  EXPECT_THAT(run(rotation(2)), IsEmpty());
  EXPECT_TRUE(works(first) && works(held()));
}

TEST_F(Rotation, AnOlderPasswordFileRevivesNeitherRevokedValue) {
  run(rotation(2));
  const Login second = held();
  const auto backup = servers.stored.at(password_file)["data"];
  run(rotation(2) + ", status: inactive");
  run(rotation(2));
  servers.stored[password_file]["data"] = backup;
  EXPECT_THAT(run(rotation(2)), IsEmpty());
  EXPECT_FALSE(works(first) || works(second));
  EXPECT_TRUE(works(held()));
}

TEST_F(Rotation, TheAdminApiRefusesIt) {
  servers = Servers(Backend::admin_api);
  EXPECT_THAT(run(rotation(2)), ElementsAre(HasSubstr("has errors")));
  EXPECT_EQ(servers.writes, 0);
}

}  // namespace
}  // namespace tempo_admission::provision::rotation_test
