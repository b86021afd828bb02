// A token's passwords while its tenants change, it is rotated, and the declaration is rolled back.
#include <gtest/gtest.h>

#include <algorithm>
#include <chrono>
#include <map>
#include <nlohmann/json.hpp>
#include <random>
#include <set>
#include <string>
#include <vector>

#include "draws.hpp"
#include "servers.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/provision.hpp"

namespace tempo_admission::provision::moved_tokens_test {
namespace {

using Json = nlohmann::json;
using Time = std::chrono::sys_seconds;
using Tenants = std::set<std::string>;

const Tenants all_tenants = {"maps", "news", "video"};
const std::string token_secret = secret_path("tempo", "tempo-token-desk");
const std::string password_file = secret_path("tempo", "tempo-gateway-htpasswd");

struct Revision {
  Tenants realms = {"maps"};
  std::string inactive_tenant;
  int generation = 1;
  Time old_value_until;

  [[nodiscard]] Tenants active_tenants() const {
    Tenants tenants = realms;
    tenants.erase(inactive_tenant);
    return tenants;
  }

  [[nodiscard]] std::string declaration() const {
    Json declared = {{"access_policies", {{{"name", "reads"}, {"scopes", {"traces:read"}}}}},
                     {"tokens", {{{"name", "desk"}, {"access_policy", "reads"}}}}};
    for (const std::string& tenant : all_tenants)
      declared["tenants"].push_back(
          {{"name", tenant}, {"status", tenant == inactive_tenant ? "inactive" : "active"}});
    for (const std::string& tenant : realms)
      declared["access_policies"][0]["realms"].push_back({{"tenant", tenant}});
    if (generation > 1)
      declared["tokens"][0]["rotation"] = {{"generation", generation},
                                           {"oldValueUntil", rfc3339_text(old_value_until)}};
    return declared.dump();
  }
};

// A release of one token. It runs the Job after each change, and checks every password that the
// token has ever had.
class Release {
 public:
  explicit Release(unsigned seed) : random_(seed) { deploy({}); }

  void change() {
    Revision next = revisions_.back();
    switch (random_() % 8) {
      case 0:
        return rotate(next);
      case 1:
        return roll_back();
      case 2:
        servers_.now += std::chrono::hours(1);
        break;
      case 3:
        next.inactive_tenant = next.inactive_tenant.empty() ? *draw_tenants().begin() : "";
        break;
      default:
        next.realms = draw_tenants();
    }
    deploy(next);
  }

 private:
  Tenants draw_tenants() {
    Tenants tenants;
    while (tenants.empty())
      for (const std::string& tenant : all_tenants)
        if (random_() % 2 == 0) tenants.insert(tenant);
    return tenants;
  }

  void rotate(Revision next) {
    const std::string old = held_password();
    const bool worked = is_accepted(old);
    next.generation = ++highest_generation_;
    next.old_value_until = servers_.now + std::chrono::hours(2);
    deploy(next);
    if (!worked) return;
    EXPECT_NE(held_password(), old);
    EXPECT_TRUE(is_accepted(old)) << "a rotation has ended the old password early";
    valid_until_[old] = next.old_value_until;
  }

  // A rollback may declare an earlier `oldValueUntil`, which then applies to the old passwords.
  void roll_back() {
    const Revision earlier = revisions_.at(random_() % revisions_.size());
    valid_until_.clear();
    deploy(earlier);
  }

  void deploy(const Revision& next) {
    const Tenants tenants = next.active_tenants();
    const bool keeps_a_tenant =
        !revisions_.empty() &&
        std::ranges::any_of(revisions_.back().active_tenants(),
                            [&](const std::string& tenant) { return tenants.contains(tenant); });
    const bool keeps_rotation = keeps_a_tenant && next.generation == revisions_.back().generation &&
                                next.old_value_until == revisions_.back().old_value_until;
    const std::string old = held_password();
    if (!keeps_a_tenant) ended_.insert(passwords_.begin(), passwords_.end());

    servers_.declare(next.declaration());
    revisions_.push_back(next);
    (void)apply(servers_.settings, built_in_policy(), servers_.dependencies());
    passwords_.insert(held_password());

    EXPECT_EQ(is_accepted(held_password()), !tenants.empty());
    EXPECT_TRUE(!keeps_rotation || held_password() == old) << "the password changed needlessly";
    for (const std::string& password : ended_)
      EXPECT_FALSE(is_accepted(password)) << "a password has outlived all of its tenants";
    for (const auto& [password, end] : valid_until_)
      EXPECT_EQ(is_accepted(password), servers_.now < end && !ended_.contains(password));
  }

  [[nodiscard]] std::string held_password() const {
    return servers_.value_in(token_secret, "password");
  }

  // Returns whether either of the gateway's password files has the password, under any user name.
  [[nodiscard]] bool is_accepted(const std::string& password) const {
    const std::string files = servers_.value_in(password_file, ".htpasswd") +
                              servers_.value_in(password_file, "narrowed.htpasswd");
    return files.find(':' + crypto::salted_sha1(password, "desk")) != std::string::npos;
  }

  Servers servers_{Backend::gateway};
  std::mt19937 random_;
  std::vector<Revision> revisions_;
  int highest_generation_ = 1;
  std::set<std::string> passwords_;
  std::set<std::string> ended_;
  std::map<std::string, Time> valid_until_;  // The passwords that a rotation has replaced.
};

// --gtest_random_seed=N tries other histories.
TEST(AnyDeclarations, EndEveryPasswordOfATokenThatKeepsNoneOfItsTenants) {
  const auto first = static_cast<unsigned>(GTEST_FLAG_GET(random_seed)) * 1000;
  for (unsigned seed = first; seed < first + draws(10U, 40U) && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    Release release(seed);
    for (int step = 0; step < 40 && !HasFailure(); ++step) release.change();
  }
}

}  // namespace
}  // namespace tempo_admission::provision::moved_tokens_test
