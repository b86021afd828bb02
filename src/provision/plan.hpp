// The planners compare the declaration with the current state, and return the writes that are safe
// to make next. They do no I/O.
#pragma once

#include <chrono>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "provision/admin_objects.hpp"
#include "provision/grant.hpp"
#include "provision/secret.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {

struct WriteSecret {
  Secret secret;
};
// Writes the Secret with a new random password.
struct IssuePassword {
  Secret secret;
  std::string Secret::* field = &Secret::password;
};
// Issues a token through the admin API in four steps: stores the new token's name in the Secret as
// pending (unless one is pending already), adds it to the token record, creates the token, and
// stores its value in the Secret.
struct IssueToken {
  std::string declared_name;
  Secret secret;
  std::string prefix;  // The new name is this prefix plus `token_random_bytes` random bytes in hex.
  Json fields;
  bool is_reserved = false;  // reserve_token_names() has taken the first two steps.
};
struct CreateObject {
  AdminKind kind;
  Json fields;
};
struct UpdateObject {
  AdminKind kind;
  std::string name;
  Json fields;  // Only the fields that change.
};
using Write = std::variant<WriteSecret, IssuePassword, IssueToken, CreateObject, UpdateObject>;

// One write of a plan. Steps without `waits_for` are independent: any of them may fail or be
// skipped.
struct Step {
  std::vector<Action> actions;  // Never empty.
  Write write;
  // If set, the step is skipped until this object, such as "tenant shop", is as declared.
  std::string waits_for = {};
  // The step adds no access, so it may run even if the policy forbids the declared tenants.
  bool grants_nothing = false;
  bool replaces_lost_password = false;
  // The step ends a token whose access already ends with its tenants or its access policy.
  bool only_prevents_return = false;

  // Returns whether the step may take access away. If such a step fails, somebody may keep access
  // that they should have lost.
  [[nodiscard]] bool may_reduce_access() const {
    const auto* const secret_write = std::get_if<WriteSecret>(&write);
    return secret_write != nullptr ? !secret_write->secret.password_file.empty()
                                   : std::holds_alternative<UpdateObject>(write);
  }
};

struct Changes {
  std::vector<Step> steps = {};
  std::vector<Problem> problems = {};
  std::vector<Resource> undeclared = {};
  bool has_undeclared_own_token = false;
};

// Returns the name if it is well-formed, or else a placeholder. A server may return arbitrary text
// as a name, which must not reach the output.
[[nodiscard]] inline std::string sanitize_name(const std::string& name) {
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyz0123456789-_";
  const bool is_name =
      !name.empty() && name.size() <= 64 && name.find_first_not_of(allowed) == name.npos;
  return is_name ? name : "(invalid name)";
}

[[nodiscard]] inline Problem as_tolerable(Problem problem) {
  problem.is_tolerable = true;
  return problem;
}

// Returns a step that updates a Secret which already holds a working password.
[[nodiscard]] inline Step secret_update_step(const Secret& secret, const char* detail) {
  return {.actions = {{"update", secret.subject(), detail}},
          .write = WriteSecret{secret},
          .grants_nothing = true};
}

// Returns the problem that a token exists but its Secret lacks the value. A client may still use
// such a token, so it is never replaced automatically.
[[nodiscard]] inline Problem missing_token_value_problem(const std::string& token,
                                                         const Secret& secret) {
  return as_tolerable(
      {{"token", token},
       "it exists, but " + secret.subject().text() + " does not hold it",
       "restore the Secret, copy it from the token's former namespace, or set secretNamespace to "
       "where it is (a second realm changes the default); for a new value, provision the token "
       "once with status: inactive, or rename it",
       Retry::briefly});
}

// Plans the writes of the gateway's password file (`file`) and of the tokens' Secrets. `secrets`
// must have entries only for usable grants, and must have been read before `file`. If `secrets` is
// empty, the plan makes all revocations but issues nothing.
[[nodiscard]] Changes plan_gateway(const Grants& grants, const TokenSecrets& secrets,
                                   const Secret& file, std::chrono::sys_seconds now);

struct AdminState {
  std::string owner;  // The namespace and name of the declaration's ConfigMap.
  std::string own_namespace;
  AdminObjects tenants;
  AdminObjects access_policies;
  AdminObjects tokens;
  // The default cluster for tenants that declare none: the admin API's only cluster. It is "" if
  // the API does not have exactly one, or if no default is needed.
  std::string only_cluster;
  TokenSecrets secrets;  // The Secret of every grant. It must be read after the list of tokens.
  // The tokens to deactivate because they were removed from the declaration.
  std::set<std::string> removed_tokens;
};

// In the admin API, the name of a declared token is this prefix plus twelve hex digits. The prefix
// includes a hash of `owner`, the declaring ConfigMap. This program's first release omitted that
// hash; pass an empty `owner` to get the prefix of such tokens.
[[nodiscard]] std::string token_prefix(const std::string& declared_name, const std::string& owner);
inline constexpr std::size_t token_random_bytes = 3;
[[nodiscard]] bool is_issued_name_with_prefix(const std::string& prefix, const std::string& name);
// Returns whether `name` has the form of a token that was issued for the declared token, with or
// without the hash of `owner`.
[[nodiscard]] bool may_be_issued_for(const std::string& declared_name, const std::string& owner,
                                     const std::string& name);

[[nodiscard]] bool is_active_and_unexpired(const Json& object, std::chrono::sys_seconds now);

[[nodiscard]] Changes plan_admin_api(const tempo::DeclaredObjects& declared, const Grants& grants,
                                     const AdminState& state, std::chrono::sys_seconds now);

}  // namespace tempo_admission::provision
