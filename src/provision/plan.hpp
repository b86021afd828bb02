// The planners: from what is declared and what was read, to the writes that are safe next. Pure.
#pragma once

#include <chrono>
#include <cstddef>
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
// Notes a new pending name in the Secret unless it has one, creates that token, and stores it.
struct IssueToken {
  Secret secret;
  std::string prefix;  // of the new name, which ends in `token_random_bytes` random bytes in hex
  Json fields;
};
struct CreateObject {
  AdminKind kind;
  Json fields;
};
struct UpdateObject {
  AdminKind kind;
  std::string name;
  Json fields;  // only those that change
};
using Write = std::variant<WriteSecret, IssuePassword, IssueToken, CreateObject, UpdateObject>;

// Steps that do not wait are independent: any of them may fail or never happen.
struct Step {
  std::vector<Action> actions;  // at least one
  Write write;
  std::string waits_for = {};   // a subject that must first read back as declared
  bool grants_nothing = false;  // so it is taken even if the policy forbids the declaration
  bool replaces_lost_password = false;

  // True if somebody may have too much access until it is done.
  [[nodiscard]] bool may_restrict() const {
    const auto* const put = std::get_if<WriteSecret>(&write);
    return put != nullptr ? !put->secret.password_file.empty()
                          : std::holds_alternative<UpdateObject>(write);
  }
};

struct Changes {
  std::vector<Step> steps = {};
  std::vector<Problem> problems = {};
  std::vector<Resource> undeclared = {};
  bool has_undeclared_own_token = false;
};

// A server may return anything as a name, and only what looks like one is repeated.
[[nodiscard]] inline std::string shown_name(const std::string& name) {
  constexpr std::string_view allowed = "abcdefghijklmnopqrstuvwxyz0123456789-_";
  const bool is_name =
      !name.empty() && name.size() <= 64 && name.find_first_not_of(allowed) == name.npos;
  return is_name ? name : "(invalid name)";
}

[[nodiscard]] inline Problem tolerable(Problem problem) {
  problem.is_tolerable = true;
  return problem;
}

// For a Secret that holds a working value already.
[[nodiscard]] inline Step update_of(const Secret& secret, const char* detail) {
  return {.actions = {{"update", secret.subject(), detail}},
          .write = WriteSecret{secret},
          .grants_nothing = true};
}

// Somebody may hold such a token, so it is never replaced.
[[nodiscard]] inline Problem token_without_secret(const std::string& token, const Secret& secret) {
  return tolerable(
      {{"token", token},
       "it exists, but " + secret.subject().text() + " does not hold it",
       "restore the Secret, copy it from the token's former namespace, or set secretNamespace to "
       "where it is (a second realm changes the default); for a new value, provision the token "
       "once with status: inactive, or rename it",
       Retry::briefly});
}

// `secrets` has entries for usable grants only, and must have been read before `file`. Without
// any, the plan takes away all that it should, and issues nothing.
[[nodiscard]] Changes plan_gateway(const Grants& grants, const TokenSecrets& secrets,
                                   const Secret& file, std::chrono::sys_seconds now);

struct AdminState {
  std::string owner;  // the declaration's namespace and name
  std::string own_namespace;
  AdminObjects tenants;
  AdminObjects access_policies;
  AdminObjects tokens;
  std::string only_cluster;  // empty if there are several, or if none is needed
  TokenSecrets secrets;      // of every grant; read after the list of tokens
};

// The admin API's name of a declared token is this prefix and twelve hex digits. Tokens of the
// first release have the prefix for an empty `owner`, which does not say whose they are.
[[nodiscard]] std::string token_prefix(const std::string& declared_name, const std::string& owner);
inline constexpr std::size_t token_random_bytes = 3;
[[nodiscard]] bool is_issued_with(const std::string& prefix, const std::string& name);

[[nodiscard]] Changes plan_admin_api(const tempo::DeclaredObjects& declared, const Grants& grants,
                                     const AdminState& state, std::chrono::sys_seconds now);

}  // namespace tempo_admission::provision
