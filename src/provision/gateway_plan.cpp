// Plans the writes for the gateway back end. The password file alone determines which tokens are
// valid.
//
// A password is issued for one resourceVersion of the password file. It may enter the file only in
// the write that directly follows that version, or while every write since then has recorded the
// version as pending for its token. After that, a password that is not in the file can never become
// valid, whether it was revoked or never used, so its Secret can safely get a new one.
//
// During a rotation, the Secret keeps the old password and stores the new one in `next_password`
// until the file has it, so the Secret always works. A Secret that moves to a new namespace gets an
// additional password in the same way, because the old Secret cannot be read.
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

// A user name lists all tenants of its token, so keeping every old name would take quadratic space.
constexpr std::size_t max_user_names = 10;
constexpr std::size_t max_secret_bytes = 1'000'000;  // Kubernetes allows 1 MiB.
constexpr std::size_t max_revoked_lines = 100;
constexpr std::size_t max_former_hashes = 10;
constexpr int max_move = std::numeric_limits<int>::max();

// Appends a line, and drops the oldest lines so that at most `max_lines` remain.
void append_bounded_line(std::string& lines, const std::string& line, std::size_t max_lines) {
  lines += line + '\n';
  while (std::cmp_greater(std::ranges::count(lines, '\n'), max_lines))
    lines.erase(0, lines.find('\n') + 1);
}

std::size_t estimate_secret_bytes(const Secret& file) {
  std::size_t bytes = file.password_file.size();
  for (const auto& [key, text] : file.narrowing_files) bytes += 2 * key.size() + text.size();
  return bytes;
}

// Returns the token's highest generation below `limit`, or 0.
int find_newest_generation(const Logins& logins, const std::string& token,
                           int limit = std::numeric_limits<int>::max()) {
  const auto last = std::make_reverse_iterator(logins.lower_bound({token, limit}));
  return last != logins.rend() && last->first.token == token ? last->first.generation : 0;
}

// Returns the time until which a replaced token value stays valid, or "" if that is unknown. The
// declaration's oldValueUntil overrides a recorded time only for the value that the declared
// rotation replaced.
std::string find_overlap_deadline(const Logins& logins, const TokenValue& value,
                                  const Grant& grant) {
  const std::string& recorded = logins.lower_bound(value)->second.valid_until;
  if (value.generation >= grant.generation || grant.old_value_until.empty()) return recorded;
  const int newest = find_newest_generation(logins, value.token);
  const bool is_declared = grant.generation == newest &&
                           value.generation == find_newest_generation(logins, value.token, newest);
  return is_declared || recorded.empty() ? grant.old_value_until : recorded;
}

// Returns whether `generation` is higher than the generation that a rollback went back to. Returns
// false if no rollback is recorded.
bool is_raised_after_rollback(const Login& newest, int generation) {
  int rolled_back_to = generation;
  std::from_chars(newest.rolled_back_generation.data(),
                  newest.rolled_back_generation.data() + newest.rolled_back_generation.size(),
                  rolled_back_to);
  return generation > rolled_back_to;
}

// After a rollback, the declared generation is lower than the real one, which the user cannot see.
// A user who then raises it by one, with a past oldValueUntil, intends to end the current password.
// The exception is a mere repetition of the rolled-back rotation, with the same time.
bool should_revoke_current_value(const Logins& logins, const std::string& token,
                                 const Grant& grant) {
  const Login& newest = logins.lower_bound({token, find_newest_generation(logins, token)})->second;
  return grant.has_overlap_ended &&
         newest.rolled_back_generation == std::to_string(grant.generation - 1) &&
         grant.old_value_until != newest.planned_overlap_end;
}

bool has_open_overlap_period(const Grant& grant, const TokenValue& value) {
  return grant.generation == value.generation && !grant.old_value_until.empty() &&
         !grant.has_overlap_ended;
}

std::string explain_why_not_rotated(const TokenValue& newest) {
  return "it is not rotated, because it already has generation " +
         std::to_string(newest.generation);
}

bool have_common_element(const std::set<std::string>& left, const std::set<std::string>& right) {
  return std::ranges::any_of(left, [&](const auto& element) { return right.contains(element); });
}

bool shares_a_tenant(const std::string& user, const Grant& grant) {
  return have_common_element(grant_from_user_name(user).tenants, grant.tenants);
}

// Clears a password, and keeps its hash so that it is recognized if an older password file is
// restored.
void retire_password(Secret& secret, std::string& password, const std::string& token) {
  if (password.empty()) return;
  append_bounded_line(secret.former_hashes, crypto::salted_sha1(password, token),
                      max_former_hashes);
  password.clear();
}

class GatewayPlanner {
 public:
  GatewayPlanner(const Grants& grants, const Secret& file, std::chrono::sys_seconds now)
      : grants_(grants), file_(file), now_(now), stored_(read_passwords(file)) {}

  Changes plan(const TokenSecrets& secrets) && {
    for (const auto& [value, login] : stored_.logins) keep_or_revoke_login(value, login);
    for (const auto& [token, secret] : secrets) plan_secret(token, secret);
    record_overlap_deadlines();
    for (auto& [value, login] : desired_.logins) record_declared_rotation(value, login);
    plan_password_file_write();
    return std::move(plan_);
  }

 private:
  // Revoking does not depend on the token's Secret, because the RBAC role may no longer allow
  // reading it.
  void keep_or_revoke_login(const TokenValue& value, Login login) {
    const std::string& token = value.token;
    const auto found = grants_.find(token);
    if (found == grants_.end()) return add_revoke_action(token, "not declared");
    const Grant& grant = found->second;
    if (!grant.end_reason.empty()) return add_revoke_action(token, grant.end_reason);
    if (grant.tenants.empty())
      return add_revoke_action(token, "its access policy or tenant is inactive");
    if (std::ranges::none_of(login.users,
                             [&](const auto& user) { return shares_a_tenant(user, grant); }))
      return add_revoke_action(token, "none of its tenants is left");
    if (is_outdated(value, grant))
      return add_revoke_action(token,
                               "old value, of generation " + std::to_string(value.generation));
    const std::string current = format_user_name(value, grant);
    auto& users = login.users;
    const bool is_new = users.back() != current;
    std::erase_if(users, [&](const auto& user) {
      return user == current || !shares_tenant_and_scope(user, grant);
    });
    // Drop old user names, but never the first. A list over the limit shrinks by only one name per
    // change, because clients may still use any of them.
    for (int dropped = 0; is_new && dropped < 2 && users.size() >= max_user_names; ++dropped)
      users.erase(users.begin() + 1);
    users.push_back(current);
    if (is_new) changes_.push_back({"update", {"token", token}, "user " + current});
    desired_.logins[value] = std::move(login);
  }

  // Returns whether this token value must be revoked because of a rotation. An old value ends at
  // its own deadline or at the deadline of the newest rotation, whichever is earlier. Both
  // deadlines survive a rollback.
  [[nodiscard]] bool is_outdated(const TokenValue& value, const Grant& grant) const {
    if (value.generation < grant.generation && grant.has_overlap_ended) return true;
    const Logins& logins = stored_.logins;
    const int newest = find_newest_generation(logins, value.token);
    if (should_revoke_current_value(logins, value.token, grant)) return true;
    if (value.generation == newest) return false;
    const std::string deadline = find_overlap_deadline(logins, value, grant);
    if (deadline.empty()) return value.generation >= grant.generation;
    const TokenValue previous{value.token, find_newest_generation(logins, value.token, newest)};
    return has_passed(deadline) || has_passed(find_overlap_deadline(logins, previous, grant));
  }

  [[nodiscard]] bool has_passed(const std::string& time) const {
    return !time.empty() && parse_rfc3339(time).value_or(now_) <= now_;
  }

  static bool shares_tenant_and_scope(const std::string& user, const Grant& grant) {
    return shares_a_tenant(user, grant) &&
           have_common_element(grant_from_user_name(user).scopes, grant.scopes);
  }

  void add_revoke_action(const std::string& token, const std::string& reason) {
    changes_.push_back({"revoke", {"token", sanitize_name(token)}, reason});
  }

  void plan_secret(const std::string& token, const Result<Secret, Problem>& secret) {
    if (!secret) return plan_.problems.push_back(as_tolerable(secret.error()));
    const Grant& grant = grants_.at(token);
    const TokenValue newest{token, find_newest_generation(desired_.logins, token)};
    if (newest.generation == 0) return plan_new_login({token, grant.generation}, *secret);
    if (grant.generation > 1 && grant.generation < newest.generation)
      plan_.problems.push_back(as_tolerable({{"token", token},
                                             explain_why_not_rotated(newest),
                                             "write a higher generation to rotate it, or that one "
                                             "with a future oldValueUntil to keep its password"}));
    const auto current_value = find_token_value_for_secret(newest, *secret);
    if (current_value) return plan_existing_login(*current_value, grant, *secret);
    if (newest.generation < grant.generation)
      return plan_new_login({token, grant.generation}, *secret);
    const auto last = std::prev(desired_.logins.upper_bound({token, newest.generation, max_move}));
    plan_new_login({token, newest.generation, last->first.move + 1}, *secret);
  }

  [[nodiscard]] std::string namespace_to_record(const Secret& secret) const {
    return secret.namespace_name == file_.namespace_name ? "" : secret.namespace_name;
  }

  // Returns the token value of this generation that the Secret holds, once held or should hold.
  // Returns nullopt if there is none, as when the token has just moved to the Secret's namespace.
  [[nodiscard]] std::optional<TokenValue> find_token_value_for_secret(const TokenValue& first,
                                                                      const Secret& secret) const {
    const std::string& token = first.token;
    const auto begin = desired_.logins.lower_bound(first);
    const auto end = desired_.logins.upper_bound({token, first.generation, max_move});
    for (const std::string* password : {&secret.password, &secret.next_password})
      for (auto login = begin; login != end; ++login)
        if (login->second.hash == crypto::salted_sha1(*password, token)) return login->first;
    for (auto login = begin; login != end; ++login)
      if (has_former_hash(secret, login->second.hash)) return login->first;
    for (auto login = begin; login != end; ++login)
      if (login->second.secret_namespace == namespace_to_record(secret)) return login->first;
    return std::nullopt;
  }

  static bool has_former_hash(const Secret& secret, const std::string& hash) {
    return !secret.password.empty() && secret.former_hashes.find(hash + '\n') != std::string::npos;
  }

  void plan_existing_login(const TokenValue& newest, const Grant& grant, Secret secret) {
    const std::string& token = newest.token;
    const std::string user = format_user_name(newest, grant);
    const std::string hash = crypto::salted_sha1(secret.password, token);
    desired_.logins.at(newest).secret_namespace = namespace_to_record(secret);
    std::string& hash_in_file = desired_.logins.at(newest).hash;
    if (hash_in_file != hash && hash_in_file == crypto::salted_sha1(secret.next_password, token)) {
      retire_password(secret, secret.password, token);
      secret.password.swap(secret.next_password);
      secret.username = user;
      plan_.steps.push_back(secret_update_step(secret, "new value"));
    } else if (hash_in_file != hash && has_former_hash(secret, hash_in_file)) {
      hash_in_file = hash;
      std::erase_if(desired_.logins, [&](const auto& login) {
        return login.first.token == token && login.first != newest;
      });
      add_revoke_action(token, "a former value came back with an older password file");
      changes_.push_back({"activate", {"token", token}, "user " + user});
    } else if (newest.generation < grant.generation) {
      plan_new_login({token, grant.generation}, std::move(secret));
    } else if (hash_in_file != hash) {
      plan_.problems.push_back(missing_token_value_problem(token, secret));
    } else if (std::exchange(secret.username, user) != user) {
      plan_.steps.push_back(secret_update_step(secret, "username"));
    }
  }

  // Activates the password in the Secret if it was issued for the current password file, or else
  // issues a new one. A rotation's marker has the prefix "next ", so that a later run cannot
  // mistake the old password for a newly issued one.
  void plan_new_login(const TokenValue& value, Secret secret) {
    const std::string& token = value.token;
    const std::string user = format_user_name(value, grants_.at(token));
    const bool rotates = !needs_login(token);
    const auto field = rotates ? &Secret::next_password : &Secret::password;
    const std::string issue_marker =
        rotates ? "next " + file_.version : issuing_file_version(token);
    if (std::exchange(secret.issued_for_version, issue_marker) == issue_marker && file_.exists() &&
        !(secret.*field).empty() &&
        (rotates || shares_a_tenant(secret.username, grants_.at(token)))) {
      desired_.logins[value] = {.hash = crypto::salted_sha1(secret.*field, token),
                                .users = {user},
                                .secret_namespace = namespace_to_record(secret)};
      return changes_.push_back({"activate", {"token", token}, "user " + user});
    }
    const bool is_lost = !rotates && has_lost_password(secret, token);
    if (!rotates) {
      secret.username = user;
      retire_password(secret, secret.password, token);
      retire_password(secret, secret.next_password, token);
    }
    const char* const verb = rotates && value.move == 0 ? "rotate" : "issue";
    const Action action{verb, {"token", token}, secret.subject().text()};
    plan_.steps.push_back({.actions = {action},
                           .write = IssuePassword{std::move(secret), field},
                           .replaces_lost_password = is_lost});
  }

  // A password leaves the file only through a revocation, unless the file itself is deleted or
  // replaced. The file's revocation log distinguishes the two cases, as long as the log is not
  // full.
  [[nodiscard]] bool has_lost_password(const Secret& secret, const std::string& token) const {
    const bool may_have_been_revoked =
        file_.revocation_log.find(' ' + token + ": ") != std::string::npos ||
        std::cmp_greater_equal(std::ranges::count(file_.revocation_log, '\n'), max_revoked_lines);
    return !secret.password.empty() && !may_have_been_revoked;
  }

  [[nodiscard]] std::string issuing_file_version(const std::string& token) const {
    return stored_.pending.contains(token) ? stored_.pending.at(token) : file_.version;
  }

  [[nodiscard]] bool needs_login(const std::string& token) const {
    return grants_.contains(token) && grants_.at(token).is_usable() &&
           find_newest_generation(desired_.logins, token) == 0;
  }

  // Stores the deadline of each old value in the password file, because the declaration has only
  // the deadline of the latest rotation.
  void record_overlap_deadlines() {
    for (auto& [value, login] : desired_.logins)
      if (value.generation != find_newest_generation(desired_.logins, value.token))
        login.valid_until = find_overlap_deadline(desired_.logins, value, grants_.at(value.token));
  }

  // Stores the declared rotation in the password file, because a later run has no other way to
  // detect that a rotation was rolled back.
  void record_declared_rotation(const TokenValue& value, Login& login) {
    const Grant& grant = grants_.at(value.token);
    const int declared = grant.declared_generation;
    if (declared == 0 || value.generation != find_newest_generation(desired_.logins, value.token))
      return;
    if (declared <= value.generation && is_raised_after_rollback(login, declared))
      changes_.push_back(
          {"update",
           {"token", value.token},
           explain_why_not_rotated(value) + "; write a higher one to replace its password"});
    login.rolled_back_generation = declared < value.generation ? std::to_string(declared) : "";
    if (has_open_overlap_period(grant, value) &&
        (!login.planned_overlap_end.empty() || !stored_.logins.contains(value)))
      login.planned_overlap_end = grant.old_value_until;
  }

  // Drops old user names until the Secret fits. An oversized Secret could not be written, and then
  // no token could be revoked.
  Secret render_within_size_limit() {
    Secret file = render_password_files(file_, desired_, grants_);
    for (std::size_t max_users = max_user_names;
         estimate_secret_bytes(file) > max_secret_bytes && max_users > 0; --max_users) {
      for (auto& [value, login] : desired_.logins)
        while (login.users.size() > max_users) login.users.erase(login.users.begin());
      file = render_password_files(file_, desired_, grants_);
      if (max_users == max_user_names)
        changes_.push_back({"update", file.subject(),
                            "old user names are dropped, because the password file is full"});
    }
    return file;
  }

  // The revocation log is stored by the same write that revokes, so it survives even if the run is
  // killed and its output is lost.
  void record_revocations(Secret& file) const {
    for (const Action& change : changes_)
      if (change.verb == "revoke")
        append_bounded_line(file.revocation_log,
                            rfc3339_text(now_) + ' ' + change.subject.name + ": " + change.detail,
                            max_revoked_lines);
  }

  // Updates of the tokens' Secrets wait for the password file, because a new user name does not
  // work until the file has it.
  void plan_password_file_write() {
    for (const auto& [token, version] : stored_.pending)
      if (needs_login(token)) desired_.pending[token] = version;
    const Secret rendered = render_password_files(file_, desired_, grants_);
    if (rendered.password_file == file_.password_file &&
        rendered.narrowing_files == file_.narrowing_files)
      return;
    for (const auto& [token, grant] : grants_)
      if (file_.exists() && needs_login(token))
        desired_.pending[token] = issuing_file_version(token);
    Secret file = render_within_size_limit();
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
  Passwords desired_;
  std::vector<Action> changes_;  // The differences between stored_ and desired_.
  Changes plan_;
};

}  // namespace

Changes plan_gateway(const Grants& grants, const TokenSecrets& secrets, const Secret& file,
                     std::chrono::sys_seconds now) {
  return GatewayPlanner(grants, file, now).plan(secrets);
}

}  // namespace tempo_admission::provision
