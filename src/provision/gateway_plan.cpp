// The password file alone says which tokens are valid. A password is issued for one version of the
// file, and enters it only in the write that follows that version, or while every write since has
// noted the version as pending for its token. After that, a password that is not in the file can
// never become valid, whether it was revoked or never used, and so its Secret can get a new one.
// A rotation's password waits beside the old one until the file has it, so the Secret always works.
#include <algorithm>
#include <array>
#include <chrono>
#include <ctime>
#include <iterator>
#include <limits>
#include <string>
#include <utility>
#include <vector>

#include "provision/grant.hpp"
#include "provision/password_file.hpp"
#include "provision/plan.hpp"
#include "provision/secret.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {
namespace {

// A name holds all tenants of its token, so keeping every name would take the square of them.
constexpr std::size_t max_user_names = 10;
constexpr std::size_t max_secret_bytes = 1'000'000;  // Kubernetes takes 1 MiB
constexpr std::size_t max_revoked_lines = 100;
constexpr std::size_t max_former_hashes = 10;

// Appends a line, and drops the first lines beyond `most`.
void append_keeping(std::string& lines, const std::string& line, std::size_t most) {
  lines += line + '\n';
  while (std::cmp_greater(std::ranges::count(lines, '\n'), most))
    lines.erase(0, lines.find('\n') + 1);
}

std::string timestamp_of(std::chrono::sys_seconds time) {
  const std::time_t seconds = time.time_since_epoch().count();
  std::tm utc{};
  gmtime_r(&seconds, &utc);
  std::array<char, 32> text{};
  return {text.data(), std::strftime(text.data(), text.size(), "%FT%TZ", &utc)};
}

std::size_t bytes_in(const Secret& file) {
  std::size_t bytes = file.password_file.size();
  for (const auto& [key, text] : file.narrowing_files) bytes += 2 * key.size() + text.size();
  return bytes;
}

// Returns the token's highest generation below `limit`, or 0.
int newest_in(const Logins& logins, const std::string& token,
              int limit = std::numeric_limits<int>::max()) {
  const auto last = std::make_reverse_iterator(logins.lower_bound({token, limit}));
  return last != logins.rend() && last->first.token == token ? last->first.generation : 0;
}

// Empties a password, and notes it in case an older password file comes back.
void retire(Secret& secret, std::string& password, const std::string& token) {
  if (password.empty()) return;
  append_keeping(secret.former_hashes, crypto::salted_sha1(password, token), max_former_hashes);
  password.clear();
}

class GatewayPlanner {
 public:
  GatewayPlanner(const Grants& grants, const Secret& file, std::chrono::sys_seconds now)
      : grants_(grants), file_(file), now_(now), stored_(read_passwords(file)) {}

  Changes plan(const TokenSecrets& secrets) && {
    for (const auto& [value, login] : stored_.logins) keep_or_revoke(value, login);
    for (const auto& [token, secret] : secrets) plan_secret(token, secret);
    plan_file();
    return std::move(plan_);
  }

 private:
  // Access is taken away without a look at the token's Secret, which the role may not name anymore.
  void keep_or_revoke(const TokenValue& value, Login login) {
    const std::string& token = value.token;
    const auto found = grants_.find(token);
    if (found == grants_.end()) return revoke(token, "not declared");
    const Grant& grant = found->second;
    if (!grant.ended.empty()) return revoke(token, grant.ended);
    if (grant.tenants.empty()) return revoke(token, "its access policy or tenant is inactive");
    if (is_outdated(value, grant))
      return revoke(token, "old value, of generation " + std::to_string(value.generation));
    const std::string current = user_name(value, grant);
    auto& users = login.users;
    const bool is_new = users.back() != current;
    std::erase_if(users, [&](const auto& user) { return user == current || !serves(user, grant); });
    // The first name stays. A longer list shrinks slowly, because its names may all be held.
    for (int dropped = 0; is_new && dropped < 2 && users.size() >= max_user_names; ++dropped)
      users.erase(users.begin() + 1);
    users.push_back(current);
    if (is_new) changes_.push_back({"update", {"token", token}, "user " + current});
    wanted_.logins[value] = std::move(login);
  }

  // A declaration of an earlier generation, as after a rollback, keeps only the newest value.
  [[nodiscard]] bool is_outdated(const TokenValue& value, const Grant& grant) const {
    if (value.generation >= grant.generation)
      return value.generation != newest_in(stored_.logins, value.token);
    return grant.has_overlap_ended ||
           value.generation != newest_in(stored_.logins, value.token, grant.generation);
  }

  static bool serves(const std::string& user, const Grant& grant) {
    const Grant named = grant_in(user);
    const auto meet = [](const auto& some, const auto& others) {
      return std::ranges::any_of(some, [&](const auto& each) { return others.contains(each); });
    };
    return meet(named.tenants, grant.tenants) && meet(named.scopes, grant.scopes);
  }

  void revoke(const std::string& token, const std::string& why) {
    changes_.push_back({"revoke", {"token", shown_name(token)}, why});
  }

  void plan_secret(const std::string& token, const Result<Secret, Problem>& read) {
    if (!read) return plan_.problems.push_back(tolerable(read.error()));
    const Grant& grant = grants_.at(token);
    const TokenValue newest{token, newest_in(wanted_.logins, token)};
    if (newest.generation == 0) return plan_new_login({token, grant.generation}, *read);
    if (grant.generation > 1 && grant.generation < newest.generation)
      plan_.problems.push_back(tolerable({{"token", token},
                                          "it is not rotated, because it already has generation " +
                                              std::to_string(newest.generation),
                                          "write that generation, or a higher one to rotate it"}));
    plan_held_login(newest, grant, *read);
  }

  void plan_held_login(const TokenValue& newest, const Grant& grant, Secret secret) {
    const std::string& token = newest.token;
    const std::string user = user_name(newest, grant);
    const std::string hash = crypto::salted_sha1(secret.password, token);
    std::string& valid = wanted_.logins.at(newest).hash;
    if (valid != hash && valid == crypto::salted_sha1(secret.next_password, token)) {
      retire(secret, secret.password, token);
      secret.password.swap(secret.next_password);
      secret.username = user;
      plan_.steps.push_back({{{"update", secret.subject(), "new value"}}, WriteSecret{secret}});
    } else if (valid != hash && !secret.password.empty() &&
               secret.former_hashes.find(valid + '\n') != std::string::npos) {
      valid = hash;
      wanted_.logins.erase({token, newest_in(wanted_.logins, token, newest.generation)});
      revoke(token, "a former value came back with an older password file");
      changes_.push_back({"activate", {"token", token}, "user " + user});
    } else if (newest.generation < grant.generation) {
      plan_new_login({token, grant.generation}, std::move(secret));
    } else if (valid != hash) {
      plan_.problems.push_back(token_without_secret(token, secret));
    } else if (std::exchange(secret.username, user) != user) {
      plan_.steps.push_back({{{"update", secret.subject(), "username"}}, WriteSecret{secret}});
    }
  }

  // A rotation's mark is not a version, or a later run could take the old password for a new one.
  void plan_new_login(const TokenValue& value, Secret secret) {
    const std::string& token = value.token;
    const std::string user = user_name(value, grants_.at(token));
    const bool rotates = !awaits_login(token);
    const auto field = rotates ? &Secret::next_password : &Secret::password;
    const std::string mark = rotates ? "next " + file_.version : version_for(token);
    if (std::exchange(secret.issued_for, mark) == mark && file_.exists() &&
        !(secret.*field).empty()) {
      wanted_.logins[value] = {crypto::salted_sha1(secret.*field, token), {user}};
      return changes_.push_back({"activate", {"token", token}, "user " + user});
    }
    if (!rotates) {
      secret.username = user;
      retire(secret, secret.password, token);
      retire(secret, secret.next_password, token);
    }
    const Action action{rotates ? "rotate" : "issue", {"token", token}, secret.subject().text()};
    plan_.steps.push_back({{action}, IssuePassword{std::move(secret), field}});
  }

  [[nodiscard]] std::string version_for(const std::string& token) const {
    return stored_.pending.contains(token) ? stored_.pending.at(token) : file_.version;
  }

  [[nodiscard]] bool awaits_login(const std::string& token) const {
    return grants_.contains(token) && grants_.at(token).is_usable() &&
           newest_in(wanted_.logins, token) == 0;
  }

  // A Secret that grew too large could not be written, and nothing could be revoked.
  Secret fitting_file() {
    Secret file = with_passwords(file_, wanted_, grants_);
    for (std::size_t most = max_user_names; bytes_in(file) > max_secret_bytes && most > 0; --most) {
      for (auto& [value, login] : wanted_.logins)
        while (login.users.size() > most) login.users.erase(login.users.begin());
      file = with_passwords(file_, wanted_, grants_);
      if (most == max_user_names)
        changes_.push_back({"update", file.subject(), "old user names are dropped: it is full"});
    }
    return file;
  }

  // The record is part of the write that revokes, so it outlasts a killed run and its log.
  void record_revocations(Secret& file) const {
    for (const Action& change : changes_)
      if (change.verb == "revoke")
        append_keeping(file.revoked,
                       timestamp_of(now_) + ' ' + change.subject.name + ": " + change.detail,
                       max_revoked_lines);
  }

  // The Secrets wait for the file, because a new user name would not work yet.
  void plan_file() {
    for (const auto& [token, version] : stored_.pending)
      if (awaits_login(token)) wanted_.pending[token] = version;
    const Secret same = with_passwords(file_, wanted_, grants_);
    if (same.password_file == file_.password_file && same.narrowing_files == file_.narrowing_files)
      return;
    for (const auto& [token, grant] : grants_)
      if (file_.exists() && awaits_login(token)) wanted_.pending[token] = version_for(token);
    Secret file = fitting_file();
    record_revocations(file);
    if (changes_.empty())
      changes_.push_back({file.exists() ? "update" : "create", file.subject(), "password file"});
    for (Step& step : plan_.steps) step.waits_for = file.subject().text();
    plan_.steps.insert(plan_.steps.begin(), {std::move(changes_), WriteSecret{std::move(file)}});
  }

  const Grants& grants_;
  const Secret& file_;
  std::chrono::sys_seconds now_;
  const Passwords stored_;
  Passwords wanted_;
  std::vector<Action> changes_;  // from stored_ to wanted_
  Changes plan_;
};

}  // namespace

Changes plan_gateway(const Grants& grants, const TokenSecrets& secrets, const Secret& file,
                     std::chrono::sys_seconds now) {
  return GatewayPlanner(grants, file, now).plan(secrets);
}

// The file says what each token may do, and the declaration can only subtract from that.
Changes plan_gateway_revocations(const tempo::DeclaredObjects& written, Grants grants,
                                 const Secret& file, std::chrono::sys_seconds now) {
  if (!file.exists()) return {};
  for (const auto& [value, login] : read_passwords(file).logins) {
    const std::string& token = value.token;
    Grant held = grant_in(login.users.back());
    std::erase_if(held.tenants, [&](const std::string& tenant) {
      return !declared_or_default(written.tenants, tenant).is_active;
    });
    const std::string policy = declared_or_default(written.tokens, token).access_policy;
    if (!declared_or_default(written.access_policies, policy).is_active) held.tenants.clear();
    Grant& grant = grants[token];
    grant.tenants = std::move(held.tenants);
    grant.scopes = std::move(held.scopes);
    if (!grant.has_overlap_ended) grant.generation = value.generation;
  }
  return plan_gateway(grants, {}, file, now);
}

}  // namespace tempo_admission::provision
