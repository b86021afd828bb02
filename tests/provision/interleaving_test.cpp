// Runs take turns request by request, are killed and lose answers, while the declaration changes.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <algorithm>
#include <array>
#include <condition_variable>
#include <cstdint>
#include <list>
#include <map>
#include <mutex>
#include <random>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "draws.hpp"
#include "servers.hpp"
#include "table.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/http_client.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/provision/provision.hpp"

namespace tempo_admission::provision::interleaving_test {
namespace {

using Json = nlohmann::json;

constexpr std::array token_names = {"one", "two"};
constexpr std::array namespaces = {"here", "there"};
const std::string password_file = secret_path("tempo", "tempo-gateway-htpasswd");
const std::string foreign_secret = secret_path("here", "tempo-token-foreign");

struct Wish {
  enum class State : std::uint8_t { active, inactive, expired, removed } state = State::active;
  std::string tenant = "team-a";
  std::string secret_namespace = "here";
  int generation = 1;
  bool has_overlap = true;  // the time for the old value has not passed
};
using Wishes = std::map<std::string, Wish>;

std::string declaration_of(const Wishes& wishes) {
  Json declared = {
      {"tokens",
       {{{"name", "foreign"}, {"access_policy", "team-a"}, {"secretNamespace", "here"}}}}};
  for (const char* tenant : {"team-a", "team-b"}) {
    declared["tenants"].push_back({{"name", tenant}});
    declared["access_policies"].push_back(
        {{"name", tenant}, {"realms", {{{"tenant", tenant}}}}, {"scopes", {"traces:write"}}});
  }
  for (const auto& [name, wish] : wishes) {
    if (wish.state == Wish::State::removed) continue;
    declared["tokens"].push_back(
        {{"name", name},
         {"access_policy", wish.tenant},
         {"secretNamespace", wish.secret_namespace},
         {"status", wish.state == Wish::State::inactive ? "inactive" : "active"},
         {"expiration",
          wish.state == Wish::State::expired ? "2020-01-01T00:00:00Z" : "2040-01-01T00:00:00Z"}});
    if (wish.generation > 1)
      declared["tokens"].back()["rotation"] = {
          {"generation", wish.generation},
          {"oldValueUntil", wish.has_overlap ? "2035-01-01T00:00:00Z" : "2025-01-01T00:00:00Z"}};
  }
  return declared.dump();
}

// A thread that only runs while the test waits for it, so that a seed decides the order.
class SteppedRun {
 public:
  enum class Fate : std::uint8_t { answer, lose_request, lose_answer, die };

  explicit SteppedRun(Servers& servers) : thread_([this, &servers] { run(servers); }) {
    wait_for(false);
  }

  // Lets it send one request. Returns false if it has ended.
  bool step(Fate fate) {
    fate_ = fate;
    hand_over(true);
    wait_for(false);
    return !has_ended_;
  }

 private:
  struct Killed {};

  void run(Servers& servers) {
    Dependencies dependencies = servers.dependencies();
    dependencies.kubernetes = stepped(dependencies.kubernetes);
    dependencies.admin_api = stepped(dependencies.admin_api);
    try {
      (void)apply(servers.settings, built_in_policy(), dependencies);
    } catch (const Killed&) {
    }
    has_ended_ = true;
    hand_over(false);
  }

  Send stepped(const Send& send) {
    return
        [this, send](const client::Request& request) -> Result<client::Response, client::Failure> {
          hand_over(false);
          wait_for(true);
          if (fate_ == Fate::die) throw Killed{};
          if (fate_ == Fate::answer) return send(request);
          if (fate_ == Fate::lose_answer) (void)send(request);
          return tl::unexpected(client::Failure{client::Failure::Cause::interrupted, "lost"});
        };
  }

  void hand_over(bool is_its_turn) {
    const std::lock_guard lock(mutex_);
    is_its_turn_ = is_its_turn;
    changed_.notify_all();
  }

  void wait_for(bool is_its_turn) {
    std::unique_lock lock(mutex_);
    changed_.wait(lock, [&] { return is_its_turn_ == is_its_turn; });
  }

  std::mutex mutex_;
  std::condition_variable changed_;
  bool is_its_turn_ = true;
  bool has_ended_ = false;
  Fate fate_ = Fate::answer;
  std::jthread thread_;
};

class History {
 public:
  enum class Rotations : bool { none, some };

  History(Backend backend, unsigned seed, Rotations rotations = Rotations::none)
      : servers_(backend), random_(seed), moves_(seed % 4 == 0), rotations_(rotations) {
    servers_.lists_everything = seed % 2 == 0;
    servers_.stored[foreign_secret] = foreign_;
    for (const char* name : token_names) wishes_[name] = {};
    declare();
  }

  void play() {
    for (int turn = 0; turn < 300; ++turn) {
      if (rotations_ == Rotations::some && one_in(30)) rotate();
      if (one_in(rotations_ == Rotations::some ? 90 : 40)) change_a_wish();
      if (runs_.empty() || (runs_.size() < 3 && one_in(15))) runs_.emplace_back(servers_);
      // A run may stand still for long, while another does all its work.
      if (one_in(6)) runs_.splice(runs_.end(), runs_, runs_.begin());
      if (!runs_.front().step(next_fate())) runs_.pop_front();
      watch_values();
    }
    for (SteppedRun& run : runs_) run.step(SteppedRun::Fate::die);
  }

  void expect_next_run_to_end_right() {
    const Outcome outcome = apply(servers_.settings, built_in_policy(), servers_.dependencies());
    watch_values();
    std::set<std::string> reported;
    for (const Problem& problem : outcome.problems) reported.insert(problem.subject.name);
    EXPECT_EQ(reported.erase("here/tempo-token-foreign"), 1U);
    EXPECT_TRUE((moves_ && !is_gateway()) || reported.empty()) << *reported.begin();
    for (const auto& [name, wish] : wishes_)
      if (!reported.contains(name)) expect_as_wished(name, wish);
    EXPECT_EQ(servers_.stored[foreign_secret], foreign_);
    for (const auto& [value, life] : lives_) EXPECT_EQ(servers_.log.find(value), std::string::npos);

    const int writes = servers_.writes;
    (void)apply(servers_.settings, built_in_policy(), servers_.dependencies());
    EXPECT_EQ(servers_.writes, writes);
  }

 private:
  struct Life {
    std::string token;
    std::string tenant;
    int generation = 0;    // in the user name with which it works
    bool is_held = false;  // it has been in a Secret
    bool has_worked = false;
    bool has_stopped = false;
    bool may_stop = false;  // a declaration has ended its token since it began to work
  };

  bool one_in(unsigned count) { return random_() % count == 0; }
  bool is_gateway() const { return servers_.settings.backend == Backend::gateway; }

  SteppedRun::Fate next_fate() {
    if (one_in(50)) return SteppedRun::Fate::die;
    if (one_in(40)) return SteppedRun::Fate::lose_answer;
    return one_in(60) ? SteppedRun::Fate::lose_request : SteppedRun::Fate::answer;
  }

  void change_a_wish() {
    Wish& wish = wishes_[token_names.at(random_() % 2)];
    wish.state =
        wish.state == Wish::State::active ? Wish::State(random_() % 4) : Wish::State::active;
    for (const auto& [name, each] : wishes_)
      if (each.state != Wish::State::active) ever_ended_.insert(name);
    const std::string tenant = wish.tenant;
    if (one_in(3)) wish.tenant = one_in(2) ? "team-a" : "team-b";
    for (const auto& [name, each] : wishes_)
      if (&each == &wish && wish.tenant != tenant) ever_ended_.insert(name);
    if (moves_) wish.secret_namespace = namespaces.at(random_() % 2);
    declare();
    watch_values();
  }

  // A rotation, the end of its overlap, or a rollback.
  void rotate() {
    const char* const name = token_names.at(random_() % 2);
    Wish& wish = wishes_[name];
    if (wish.generation > 1 && one_in(6))
      wish.generation = 1;
    else if (wish.generation == 1 || one_in(2))
      wish.generation = ++last_generation_;
    wish.has_overlap = !one_in(3);
    ever_rotated_.insert(name);
    declare();
    watch_values();
  }

  // As under the chart's role, only the declared Secrets can be touched.
  void declare() {
    servers_.declare(declaration_of(wishes_));
    servers_.forbidden.clear();
    for (const auto& [name, wish] : wishes_)
      for (const char* each : namespaces)
        if (wish.state == Wish::State::removed || each != wish.secret_namespace)
          servers_.forbidden.insert(secret_path(each, "tempo-token-" + name));
  }

  static bool is_ended(const Wish& wish) { return wish.state != Wish::State::active; }

  // Returns the tenant for which the value works, or "".
  std::string tenant_of(const std::string& value, const std::string& token) const {
    for (const auto& [path, object] : servers_.admin)
      if (object.value("token", "") == value && object["status"] == "active")
        return object["access_policy"];
    return user_of(value, token).substr(0, 6);
  }

  // As in nginx, only the first line of a user name counts.
  std::string user_of(const std::string& value, const std::string& token) const {
    const std::string file = servers_.value_in(password_file, ".htpasswd");
    const auto colon = file.find(':' + crypto::salted_sha1(value, token));
    if (colon == file.npos) return "";
    const auto start = file.rfind('\n', colon);
    const std::string user = file.substr(start + 1, colon - start - 1);
    return file.find('\n' + user + ':') == start && user.find(".write." + token) == 6 ? user : "";
  }

  static int generation_in(const std::string& user) {
    return user.ends_with('-') ? std::stoi(user.substr(user.rfind("-v") + 2)) : 1;
  }

  // The newest value must work, and during an overlap all before the declared generation.
  bool is_outdated(const Life& life) const {
    const Wish& wish = wishes_.at(life.token);
    if (life.generation < wish.generation && !wish.has_overlap) return true;
    return std::ranges::any_of(lives_, [&](const auto& each) {
      const Life& other = each.second;
      return other.token == life.token && other.has_worked && !other.has_stopped &&
             other.generation > life.generation && life.generation >= wish.generation;
    });
  }

  void watch_values() {
    for (const auto& [path, object] : servers_.admin)
      if (object.contains("token")) lives_[object["token"]].token = object["display_name"];
    for (const char* name : token_names)
      for (const char* each : namespaces)
        if (const auto value = password_of(name, each); !value.empty()) {
          lives_[value].token = name;
          lives_[value].is_held = true;
          watch_first_value(name, value);
        }
    watch_next_values();
    for (auto& [value, life] : lives_) watch(value, life);
    for (auto& [value, life] : lives_)
      if (life.has_worked && is_outdated(life)) life.may_stop = true;
  }

  void watch_next_values() {
    for (const char* name : token_names)
      for (const char* each : namespaces)
        if (const auto next = password_of(name, each, "next-password"); !next.empty())
          lives_[next].token = name;
  }

  void watch_first_value(const std::string& token, const std::string& value) {
    if (!is_gateway() || moves_ || ever_ended_.contains(token)) return;
    if (ever_rotated_.contains(token)) return;
    EXPECT_EQ(first_values_.emplace(token, value).first->second, value) << "it was issued again";
  }

  void watch(const std::string& value, Life& life) {
    if (const std::string tenant = tenant_of(value, life.token); !tenant.empty()) {
      if (life.has_worked) {
        EXPECT_EQ(tenant, life.tenant) << "a value of " << life.token << " changed its tenant";
      }
      life.tenant = tenant;
      EXPECT_FALSE(life.has_stopped) << "a revoked value of " << life.token << " works again";
      life.has_worked = true;
      life.generation = generation_in(user_of(value, life.token));
      life.may_stop = life.may_stop || is_ended(wishes_.at(life.token)) ||
                      tenant != wishes_.at(life.token).tenant;
    } else if (life.has_worked) {
      EXPECT_TRUE(life.may_stop || !life.is_held) << "a held value of " << life.token << " stopped";
      life.has_stopped = true;
    }
  }

  std::string password_of(const std::string& token, const std::string& namespace_name,
                          const char* key = "password") const {
    return servers_.value_in(secret_path(namespace_name, "tempo-token-" + token), key);
  }

  // An old value that was promised some time, or one that a move has left behind.
  bool may_work_beside(int held_generation, const Life& life, const Wish& wish) const {
    if (life.tenant != wish.tenant) return false;
    if (!is_gateway()) return moves_;
    if (life.generation >= held_generation) return moves_ && life.generation == held_generation;
    return wish.has_overlap || life.generation >= wish.generation;
  }

  void expect_as_wished(const std::string& name, const Wish& wish) const {
    std::map<std::string, std::string> working;
    for (const auto& [value, life] : lives_)
      if (life.token == name && !life.has_stopped && life.has_worked)
        working[value] = tenant_of(value, name);
    if (is_ended(wish)) {
      EXPECT_THAT(working, testing::IsEmpty());
      return;
    }
    const std::string held = password_of(name, wish.secret_namespace);
    const int generation = lives_.at(held).generation;
    EXPECT_GE(generation, wish.generation);
    std::erase_if(working, [&](const auto& each) {
      return each.first != held && may_work_beside(generation, lives_.at(each.first), wish);
    });
    EXPECT_THAT(working, testing::ElementsAre(testing::Pair(held, wish.tenant)));
    EXPECT_EQ(
        servers_.value_in(secret_path(wish.secret_namespace, "tempo-token-" + name), "username"),
        is_gateway() ? user_of(held, name) : wish.tenant);
  }

  const Json foreign_ = {{"metadata", {{"resourceVersion", "0"}}},
                         {"data", {{"password", "eA=="}}}};
  Servers servers_;
  std::mt19937 random_;
  bool moves_;  // tokens between namespaces, which may leave one without its Secret
  Rotations rotations_;
  int last_generation_ = 1;
  std::set<std::string> ever_rotated_;
  Wishes wishes_;
  std::map<std::string, Life> lives_;                // by value
  std::map<std::string, std::string> first_values_;  // by token
  std::set<std::string> ever_ended_;
  std::list<SteppedRun> runs_;
};

using AnyHistory = TableTest<Backend>;

// --gtest_random_seed=N tries other histories.
TEST_EACH_ROW(AnyHistory, KeepsHeldTokensWorkingAndRevokedOnesDeadAndEndsAsDeclared) {
  const auto first = static_cast<unsigned>(GTEST_FLAG_GET(random_seed)) * 1000;
  for (unsigned seed = first; seed < first + draws(15U, 40U) && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    History history(GetParam(), seed);
    history.play();
    history.expect_next_run_to_end_right();
  }
}

TEST(AnyHistoryWithRotations, KeepsAnOldValueForItsOverlapAndNoLonger) {
  const auto first = static_cast<unsigned>(GTEST_FLAG_GET(random_seed)) * 1000;
  for (unsigned seed = first; seed < first + draws(15U, 40U) && !HasFailure(); ++seed) {
    SCOPED_TRACE("seed " + std::to_string(seed));
    History history(Backend::gateway, seed, History::Rotations::some);
    history.play();
    history.expect_next_run_to_end_right();
  }
}

ROWS(Backends, AnyHistory, {Backend::gateway, Backend::admin_api});

}  // namespace
}  // namespace tempo_admission::provision::interleaving_test
