// Plans the writes for the gateway back end, where nginx checks tokens against a password file.
// That file alone determines which tokens are valid.
//
// A revoked password must never become valid again. So each password is issued for one
// resourceVersion of the password file, and may be added only by the next write of the file. A
// write that does not add the password can extend that permission, by listing the version as
// "pending" for the token. Once the permission lapses, a password that is not in the file can never
// become valid, so its Secret can safely get a new one.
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

// A token gets a new user name whenever its tenants change. Each name lists all the tenants, so
// keeping every old name would take quadratic space.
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

// Returns the token's highest generation (rotation number) in the password file that is below
// `limit`, or 0 if there is none.
int find_newest_generation(const Logins& logins, const std::string& token,
                           int limit = std::numeric_limits<int>::max()) {
  const auto last = std::make_reverse_iterator(logins.lower_bound({token, limit}));
  return last != logins.rend() && last->first.token == token ? last->first.generation : 0;
}

// Returns the time until which a token's old password stays valid after a rotation, or "" if that
// is unknown. The declared `oldValueUntil` applies to the password that the declared rotation
// replaced. Other old passwords keep the time that is stored in the password file, if there is one.
std::string find_old_password_expiry(const Logins& logins, const PasswordId& password_id,
                                     const Grant& grant) {
  const std::string& recorded = logins.lower_bound(password_id)->second.valid_until;
  if (password_id.generation >= grant.generation || grant.old_value_until.empty()) return recorded;
  const int newest = find_newest_generation(logins, password_id.token);
  const bool is_declared =
      grant.generation == newest &&
      password_id.generation == find_newest_generation(logins, password_id.token, newest);
  return is_declared || recorded.empty() ? grant.old_value_until : recorded;
}

// Returns whether the user has raised the token's declared `generation` since a rollback lowered
// it. Returns false if the password file shows no rollback.
bool is_generation_raised_after_rollback(const Login& newest, int generation) {
  int rolled_back_to = generation;
  std::from_chars(newest.rolled_back_generation.data(),
                  newest.rolled_back_generation.data() + newest.rolled_back_generation.size(),
                  rolled_back_to);
  return generation > rolled_back_to;
}

// Returns whether the user wants to end the token's current password after a rollback. The declared
// `generation` is then lower than the one in the password file, and the user cannot see that.
// Raising it by one, with an `oldValueUntil` in the past, is therefore taken as a request to
// revoke. It is not if the time equals that of the rolled-back rotation, which is merely repeated.
bool should_revoke_current_password(const Logins& logins, const std::string& token,
                                    const Grant& grant) {
  const Login& newest = logins.lower_bound({token, find_newest_generation(logins, token)})->second;
  return grant.has_overlap_ended &&
         newest.rolled_back_generation == std::to_string(grant.generation - 1) &&
         grant.old_value_until != newest.planned_overlap_end;
}

bool is_in_rotation_grace_period(const Grant& grant, const PasswordId& password_id) {
  return grant.generation == password_id.generation && !grant.old_value_until.empty() &&
         !grant.has_overlap_ended;
}

std::string explain_why_not_rotated(const PasswordId& newest) {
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
    for (const auto& [password_id, login] : stored_.logins)
      keep_or_revoke_login(password_id, login);
    for (const auto& [token, secret] : secrets) plan_secret(token, secret);
    store_old_password_expiries();
    for (auto& [password_id, login] : desired_.logins)
      store_rotation_for_rollback_detection(password_id, login);
    plan_password_file_write();
    return std::move(plan_);
  }

 private:
  // Decides whether one password in the gateway's file stays valid, and updates its user names. The
  // token's Secret is not consulted, because the RBAC role may no longer allow reading it.
  void keep_or_revoke_login(const PasswordId& password_id, Login login) {
    const std::string& token = password_id.token;
    const auto found = grants_.find(token);
    if (found == grants_.end()) return add_revoke_action(token, "not declared");
    const Grant& grant = found->second;
    if (!grant.end_reason.empty()) return add_revoke_action(token, grant.end_reason);
    // Only the newest user name counts, because older ones list tenants that the token has lost.
    if (!shares_a_tenant(login.users.back(), grant))
      return add_revoke_action(token, "none of its tenants is left");
    if (is_password_ended_by_rotation(password_id, grant))
      return add_revoke_action(
          token, "old value, of generation " + std::to_string(password_id.generation));
    const std::string current = format_user_name(password_id, grant);
    auto& users = login.users;
    const bool is_new = users.back() != current;
    std::erase_if(users, [&](const auto& user) {
      return user == current || !shares_tenant_and_scope(user, grant);
    });
    // Makes room for the new user name by dropping old ones, but never the first. If the list is
    // already longer than `max_user_names`, it shrinks by only one name per change, because clients
    // may still use any of them.
    for (int dropped = 0; is_new && dropped < 2 && users.size() >= max_user_names; ++dropped)
      users.erase(users.begin() + 1);
    users.push_back(current);
    if (is_new) changes_.push_back({"update", {"token", token}, "user " + current});
    desired_.logins[password_id] = std::move(login);
  }

  // Returns whether this password must be revoked because of a rotation. A replaced password ends
  // at its own deadline or at the deadline of the newest rotation, whichever is earlier. Both
  // deadlines are kept in the password file, so they survive a rollback.
  [[nodiscard]] bool is_password_ended_by_rotation(const PasswordId& password_id,
                                                   const Grant& grant) const {
    if (password_id.generation < grant.generation && grant.has_overlap_ended) return true;
    const Logins& logins = stored_.logins;
    const int newest = find_newest_generation(logins, password_id.token);
    if (should_revoke_current_password(logins, password_id.token, grant)) return true;
    if (password_id.generation == newest) return false;
    const std::string deadline = find_old_password_expiry(logins, password_id, grant);
    if (deadline.empty()) return password_id.generation >= grant.generation;
    const PasswordId previous{password_id.token,
                              find_newest_generation(logins, password_id.token, newest)};
    return has_passed(deadline) || has_passed(find_old_password_expiry(logins, previous, grant));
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
    const PasswordId newest{token, find_newest_generation(desired_.logins, token)};
    if (newest.generation == 0) return plan_new_login({token, grant.generation}, *secret);
    if (grant.generation > 1 && grant.generation < newest.generation)
      plan_.problems.push_back(as_tolerable({{"token", token},
                                             explain_why_not_rotated(newest),
                                             "write a higher generation to rotate it, or that one "
                                             "with a future oldValueUntil to keep its password"}));
    const auto current_id = find_password_id_for_secret(newest, *secret);
    if (current_id) return plan_existing_login(*current_id, grant, *secret);
    if (newest.generation < grant.generation)
      return plan_new_login({token, grant.generation}, *secret);
    const auto last = std::prev(desired_.logins.upper_bound({token, newest.generation, max_move}));
    plan_new_login({token, newest.generation, last->first.move + 1}, *secret);
  }

  [[nodiscard]] std::string secret_namespace_for_password_file(const Secret& secret) const {
    return secret.namespace_name == file_.namespace_name ? "" : secret.namespace_name;
  }

  // Finds which of the token's passwords of generation `first.generation` belongs to this Secret.
  // Matches by the Secret's passwords, then by its former passwords, then by its namespace. Returns
  // nullopt if none matches, as when the Secret has just moved to a new namespace.
  [[nodiscard]] std::optional<PasswordId> find_password_id_for_secret(const PasswordId& first,
                                                                      const Secret& secret) const {
    const std::string& token = first.token;
    const auto begin = desired_.logins.lower_bound(first);
    const auto end = desired_.logins.upper_bound({token, first.generation, max_move});
    for (const std::string* password : {&secret.password, &secret.next_password})
      for (auto login = begin; login != end; ++login)
        if (login->second.hash == crypto::salted_sha1(*password, token)) return login->first;
    for (auto login = begin; login != end; ++login)
      if (matches_former_password_of_secret(secret, login->second.hash)) return login->first;
    for (auto login = begin; login != end; ++login)
      if (login->second.secret_namespace == secret_namespace_for_password_file(secret))
        return login->first;
    return std::nullopt;
  }

  static bool matches_former_password_of_secret(const Secret& secret, const std::string& hash) {
    return !secret.password.empty() && secret.former_hashes.find(hash + '\n') != std::string::npos;
  }

  void plan_existing_login(const PasswordId& newest, const Grant& grant, Secret secret) {
    const std::string& token = newest.token;
    const std::string user = format_user_name(newest, grant);
    const std::string hash = crypto::salted_sha1(secret.password, token);
    desired_.logins.at(newest).secret_namespace = secret_namespace_for_password_file(secret);
    std::string& hash_in_file = desired_.logins.at(newest).hash;
    if (hash_in_file != hash && hash_in_file == crypto::salted_sha1(secret.next_password, token)) {
      retire_password(secret, secret.password, token);
      secret.password.swap(secret.next_password);
      secret.username = user;
      plan_.steps.push_back(secret_update_step(secret, "new value"));
    } else if (hash_in_file != hash && matches_former_password_of_secret(secret, hash_in_file)) {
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

  // Gives the token a working password, which takes two rounds. The first writes a new password
  // into the Secret, and notes the password file's version in `issued_for_version`. The second adds
  // the password to the file, if that version still matches. A rotation prefixes the version with
  // "next ", so that a later run cannot mistake the old password for the new one.
  void plan_new_login(const PasswordId& password_id, Secret secret) {
    const std::string& token = password_id.token;
    const std::string user = format_user_name(password_id, grants_.at(token));
    const bool rotates = !token_needs_password(token);
    const auto field = rotates ? &Secret::next_password : &Secret::password;
    const std::string issue_marker =
        rotates ? "next " + file_.version : file_version_for_issuing_password(token);
    if (std::exchange(secret.issued_for_version, issue_marker) == issue_marker && file_.exists() &&
        !(secret.*field).empty() &&
        (rotates || shares_a_tenant(secret.username, grants_.at(token)))) {
      desired_.logins[password_id] = {
          .hash = crypto::salted_sha1(secret.*field, token),
          .users = {user},
          .secret_namespace = secret_namespace_for_password_file(secret)};
      return changes_.push_back({"activate", {"token", token}, "user " + user});
    }
    const bool is_lost = !rotates && was_password_lost_from_file(secret, token);
    if (!rotates) {
      secret.username = user;
      retire_password(secret, secret.password, token);
      retire_password(secret, secret.next_password, token);
    }
    const char* const verb = rotates && password_id.move == 0 ? "rotate" : "issue";
    const Action action{verb, {"token", token}, secret.subject().text()};
    plan_.steps.push_back({.actions = {action},
                           .write = IssuePassword{std::move(secret), field},
                           .replaces_lost_password = is_lost});
  }

  // Returns whether the Secret's password is missing from the password file because that file was
  // deleted or replaced. The only other cause is a revocation, which the file's revocation log
  // would show. Returns false if the log is full, because the entry may have been dropped.
  [[nodiscard]] bool was_password_lost_from_file(const Secret& secret,
                                                 const std::string& token) const {
    const bool may_have_been_revoked =
        file_.revocation_log.find(' ' + token + ": ") != std::string::npos ||
        std::cmp_greater_equal(std::ranges::count(file_.revocation_log, '\n'), max_revoked_lines);
    return !secret.password.empty() && !may_have_been_revoked;
  }

  [[nodiscard]] std::string file_version_for_issuing_password(const std::string& token) const {
    return stored_.pending.contains(token) ? stored_.pending.at(token) : file_.version;
  }

  [[nodiscard]] bool token_needs_password(const std::string& token) const {
    return grants_.contains(token) && grants_.at(token).is_usable() &&
           find_newest_generation(desired_.logins, token) == 0;
  }

  // Stores in the password file when each replaced password ends. The ConfigMap has that time only
  // for the latest rotation.
  void store_old_password_expiries() {
    for (auto& [password_id, login] : desired_.logins)
      if (password_id.generation != find_newest_generation(desired_.logins, password_id.token))
        login.valid_until =
            find_old_password_expiry(desired_.logins, password_id, grants_.at(password_id.token));
  }

  // Stores the declared rotation in the password file, because a later run has no other way to
  // detect that a rotation was rolled back.
  void store_rotation_for_rollback_detection(const PasswordId& password_id, Login& login) {
    const Grant& grant = grants_.at(password_id.token);
    const int declared = grant.declared_generation;
    if (declared == 0 ||
        password_id.generation != find_newest_generation(desired_.logins, password_id.token))
      return;
    if (declared <= password_id.generation && is_generation_raised_after_rollback(login, declared))
      changes_.push_back(
          {"update",
           {"token", password_id.token},
           explain_why_not_rotated(password_id) + "; write a higher one to replace its password"});
    login.rolled_back_generation =
        declared < password_id.generation ? std::to_string(declared) : "";
    if (is_in_rotation_grace_period(grant, password_id) &&
        (!login.planned_overlap_end.empty() || !stored_.logins.contains(password_id)))
      login.planned_overlap_end = grant.old_value_until;
  }

  // Builds the password file's Secret, and drops old user names until it fits into 1 MiB. An
  // oversized Secret could not be written, and then no token could be revoked.
  Secret build_password_secret_within_size_limit() {
    Secret file = render_password_files(file_, desired_, grants_);
    for (std::size_t max_users = max_user_names;
         estimate_secret_bytes(file) > max_secret_bytes && max_users > 0; --max_users) {
      for (auto& [password_id, login] : desired_.logins)
        while (login.users.size() > max_users) login.users.erase(login.users.begin());
      file = render_password_files(file_, desired_, grants_);
      if (max_users == max_user_names)
        changes_.push_back({"update", file.subject(),
                            "old user names are dropped, because the password file is full"});
    }
    return file;
  }

  // Appends the planned revocations to a log inside the password file's Secret. The same write
  // revokes and logs, so the entry survives even if the run is killed and its output is lost.
  void record_revocations(Secret& file) const {
    for (const Action& change : changes_)
      if (change.verb == "revoke")
        append_bounded_line(file.revocation_log,
                            rfc3339_text(now_) + ' ' + change.subject.name + ": " + change.detail,
                            max_revoked_lines);
  }

  // Plans the write of the password file, if it changes, as the first step. Updates of the tokens'
  // Secrets wait for it, because a new user name does not work until the file has it.
  void plan_password_file_write() {
    for (const auto& [token, version] : stored_.pending)
      if (token_needs_password(token)) desired_.pending[token] = version;
    const Secret rendered = render_password_files(file_, desired_, grants_);
    if (rendered.password_file == file_.password_file &&
        rendered.narrowing_files == file_.narrowing_files)
      return;
    for (const auto& [token, grant] : grants_)
      if (file_.exists() && token_needs_password(token))
        desired_.pending[token] = file_version_for_issuing_password(token);
    Secret file = build_password_secret_within_size_limit();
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
