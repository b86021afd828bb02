// The password file alone says which tokens are valid. A password is issued for one version of the
// file, and enters it only in the write that follows that version, or while every write since has
// noted the version as pending for its token. After that, a password that is not in the file can
// never become valid, whether it was revoked or never used, and so its Secret can get a new one.
// A rotation's password waits beside the old one until the file has it, so the Secret always works.
// A Secret in a new namespace gets a further value in the same way: the old Secret cannot be read.
#include <algorithm>
#include <charconv>
#include <chrono>
#include <cstddef>
#include <iterator>
#include <limits>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "provision/grant.hpp"
#include "provision/password_file.hpp"
#include "provision/plan.hpp"
#include "provision/secret.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/crypto/digest.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {
namespace {

// A name holds all tenants of its token, so keeping every name would take the square of them.
constexpr std::size_t max_user_names = 10;
constexpr std::size_t max_secret_bytes = 1'000'000;  // Kubernetes takes 1 MiB
constexpr std::size_t max_revoked_lines = 100;
constexpr std::size_t max_former_hashes = 10;
constexpr int any_move = std::numeric_limits<int>::max();

// Appends a line, and drops the first lines beyond `most`.
void append_keeping(std::string& lines, const std::string& line, std::size_t most) {
  lines += line + '\n';
  while (std::cmp_greater(std::ranges::count(lines, '\n'), most))
    lines.erase(0, lines.find('\n') + 1);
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

// Returns until when a value that is not the newest was promised to work; empty if that is unknown.
// The declaration can change that only for the values that its own rotation has replaced.
std::string promise_for(const Logins& logins, const TokenValue& value, const Grant& grant) {
  const std::string& noted = logins.lower_bound(value)->second.until;
  if (value.generation >= grant.generation || grant.old_value_until.empty()) return noted;
  const int newest = newest_in(logins, value.token);
  const bool is_declared =
      grant.generation == newest && value.generation == newest_in(logins, value.token, newest);
  return is_declared || noted.empty() ? grant.old_value_until : noted;
}

// Whether the generation is higher than the one that a rollback went back to.
bool is_raised_again(const Login& newest, int generation) {
  int declared = generation;
  std::from_chars(newest.declared.data(), newest.declared.data() + newest.declared.size(),
                  declared);
  return generation > declared;
}

// Whoever writes the next generation with a past time means to end the current password, and cannot
// see which generation a rollback has left. The planned rotation that made it is merely repeated.
bool ends_current_value(const Logins& logins, const std::string& token, const Grant& grant) {
  const Login& newest = logins.lower_bound({token, newest_in(logins, token)})->second;
  return grant.has_overlap_ended && newest.declared == std::to_string(grant.generation - 1) &&
         grant.old_value_until != newest.planned;
}

bool is_planned_by(const Grant& grant, const TokenValue& value) {
  return grant.generation == value.generation && !grant.old_value_until.empty() &&
         !grant.has_overlap_ended;
}

std::string why_not_rotated(const TokenValue& newest) {
  return "it is not rotated, because it already has generation " +
         std::to_string(newest.generation);
}

bool meet(const std::set<std::string>& some, const std::set<std::string>& others) {
  return std::ranges::any_of(some, [&](const auto& each) { return others.contains(each); });
}

bool shares_a_tenant(const std::string& user, const Grant& grant) {
  return meet(grant_from_user_name(user).tenants, grant.tenants);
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
    note_promises();
    for (auto& [value, login] : wanted_.logins) note_declaration(value, login);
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
    if (std::ranges::none_of(login.users,
                             [&](const auto& user) { return shares_a_tenant(user, grant); }))
      return revoke(token, "none of its tenants is left");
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

  // A promise outlasts a rollback, and so does the limit that the newest rotation has set.
  [[nodiscard]] bool is_outdated(const TokenValue& value, const Grant& grant) const {
    if (value.generation < grant.generation && grant.has_overlap_ended) return true;
    const Logins& logins = stored_.logins;
    const int newest = newest_in(logins, value.token);
    if (ends_current_value(logins, value.token, grant)) return true;
    if (value.generation == newest) return false;
    const std::string until = promise_for(logins, value, grant);
    if (until.empty()) return value.generation >= grant.generation;
    const TokenValue previous{value.token, newest_in(logins, value.token, newest)};
    return has_passed(until) || has_passed(promise_for(logins, previous, grant));
  }

  [[nodiscard]] bool has_passed(const std::string& time) const {
    return !time.empty() && parse_rfc3339(time).value_or(now_) <= now_;
  }

  static bool serves(const std::string& user, const Grant& grant) {
    return shares_a_tenant(user, grant) && meet(grant_from_user_name(user).scopes, grant.scopes);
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
                                          why_not_rotated(newest),
                                          "write a higher generation to rotate it, or that one "
                                          "with a future oldValueUntil to keep its password"}));
    const auto held = value_for(newest, *read);
    if (held) return plan_held_login(*held, grant, *read);
    if (newest.generation < grant.generation)
      return plan_new_login({token, grant.generation}, *read);
    const auto last = std::prev(wanted_.logins.upper_bound({token, newest.generation, any_move}));
    plan_new_login({token, newest.generation, last->first.move + 1}, *read);
  }

  [[nodiscard]] std::string place_of(const Secret& secret) const {
    return secret.namespace_name == file_.namespace_name ? "" : secret.namespace_name;
  }

  // Returns the value of this generation that the Secret holds, has held or should hold. There is
  // none if the token has moved to its namespace.
  [[nodiscard]] std::optional<TokenValue> value_for(const TokenValue& first,
                                                    const Secret& secret) const {
    const std::string& token = first.token;
    const auto begin = wanted_.logins.lower_bound(first);
    const auto end = wanted_.logins.upper_bound({token, first.generation, any_move});
    for (const std::string* password : {&secret.password, &secret.next_password})
      for (auto each = begin; each != end; ++each)
        if (each->second.hash == crypto::salted_sha1(*password, token)) return each->first;
    for (auto each = begin; each != end; ++each)
      if (has_replaced(secret, each->second.hash)) return each->first;
    for (auto each = begin; each != end; ++each)
      if (each->second.place == place_of(secret)) return each->first;
    return std::nullopt;
  }

  static bool has_replaced(const Secret& secret, const std::string& hash) {
    return !secret.password.empty() && secret.former_hashes.find(hash + '\n') != std::string::npos;
  }

  void plan_held_login(const TokenValue& newest, const Grant& grant, Secret secret) {
    const std::string& token = newest.token;
    const std::string user = user_name(newest, grant);
    const std::string hash = crypto::salted_sha1(secret.password, token);
    wanted_.logins.at(newest).place = place_of(secret);
    std::string& valid = wanted_.logins.at(newest).hash;
    if (valid != hash && valid == crypto::salted_sha1(secret.next_password, token)) {
      retire(secret, secret.password, token);
      secret.password.swap(secret.next_password);
      secret.username = user;
      plan_.steps.push_back(update_of(secret, "new value"));
    } else if (valid != hash && has_replaced(secret, valid)) {
      valid = hash;
      std::erase_if(wanted_.logins, [&](const auto& each) {
        return each.first.token == token && each.first != newest;
      });
      revoke(token, "a former value came back with an older password file");
      changes_.push_back({"activate", {"token", token}, "user " + user});
    } else if (newest.generation < grant.generation) {
      plan_new_login({token, grant.generation}, std::move(secret));
    } else if (valid != hash) {
      plan_.problems.push_back(token_without_secret(token, secret));
    } else if (std::exchange(secret.username, user) != user) {
      plan_.steps.push_back(update_of(secret, "username"));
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
        !(secret.*field).empty() &&
        (rotates || shares_a_tenant(secret.username, grants_.at(token)))) {
      wanted_.logins[value] = {.hash = crypto::salted_sha1(secret.*field, token),
                               .users = {user},
                               .place = place_of(secret)};
      return changes_.push_back({"activate", {"token", token}, "user " + user});
    }
    const bool is_lost = !rotates && has_lost_password(secret, token);
    if (!rotates) {
      secret.username = user;
      retire(secret, secret.password, token);
      retire(secret, secret.next_password, token);
    }
    const char* const verb = rotates && value.move == 0 ? "rotate" : "issue";
    const Action action{verb, {"token", token}, secret.subject().text()};
    plan_.steps.push_back({.actions = {action},
                           .write = IssuePassword{std::move(secret), field},
                           .replaces_lost_password = is_lost});
  }

  // A password leaves the file only through a revocation, unless the file itself is deleted or
  // replaced. The file's record of revocations tells the two apart until the record is full.
  [[nodiscard]] bool has_lost_password(const Secret& secret, const std::string& token) const {
    const bool may_have_been_revoked =
        file_.revoked.find(' ' + token + ": ") != std::string::npos ||
        std::cmp_greater_equal(std::ranges::count(file_.revoked, '\n'), max_revoked_lines);
    return !secret.password.empty() && !may_have_been_revoked;
  }

  [[nodiscard]] std::string version_for(const std::string& token) const {
    return stored_.pending.contains(token) ? stored_.pending.at(token) : file_.version;
  }

  [[nodiscard]] bool awaits_login(const std::string& token) const {
    return grants_.contains(token) && grants_.at(token).is_usable() &&
           newest_in(wanted_.logins, token) == 0;
  }

  // The declaration has only the time of its last rotation.
  void note_promises() {
    for (auto& [value, login] : wanted_.logins)
      if (value.generation != newest_in(wanted_.logins, value.token))
        login.until = promise_for(wanted_.logins, value, grants_.at(value.token));
  }

  // Only the file can tell a later run that a rotation was rolled back.
  void note_declaration(const TokenValue& value, Login& login) {
    const Grant& grant = grants_.at(value.token);
    const int declared = grant.declared_generation;
    if (declared == 0 || value.generation != newest_in(wanted_.logins, value.token)) return;
    if (declared <= value.generation && is_raised_again(login, declared))
      changes_.push_back({"update",
                          {"token", value.token},
                          why_not_rotated(value) + "; write a higher one to replace its password"});
    login.declared = declared < value.generation ? std::to_string(declared) : "";
    if (is_planned_by(grant, value) && (!login.planned.empty() || !stored_.logins.contains(value)))
      login.planned = grant.old_value_until;
  }

  // A Secret that grew too large could not be written, and nothing could be revoked.
  Secret fitting_file() {
    Secret file = render_password_files(file_, wanted_, grants_);
    for (std::size_t most = max_user_names; bytes_in(file) > max_secret_bytes && most > 0; --most) {
      for (auto& [value, login] : wanted_.logins)
        while (login.users.size() > most) login.users.erase(login.users.begin());
      file = render_password_files(file_, wanted_, grants_);
      if (most == max_user_names)
        changes_.push_back({"update", file.subject(),
                            "old user names are dropped, because the password file is full"});
    }
    return file;
  }

  // The record is part of the write that revokes, so it outlasts a killed run and its log.
  void record_revocations(Secret& file) const {
    for (const Action& change : changes_)
      if (change.verb == "revoke")
        append_keeping(file.revoked,
                       rfc3339_text(now_) + ' ' + change.subject.name + ": " + change.detail,
                       max_revoked_lines);
  }

  // The Secrets wait for the file, because a new user name would not work yet.
  void plan_file() {
    for (const auto& [token, version] : stored_.pending)
      if (awaits_login(token)) wanted_.pending[token] = version;
    const Secret same = render_password_files(file_, wanted_, grants_);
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

}  // namespace tempo_admission::provision
