// Reads and writes the files in the gateway's password Secret. A user name has the form
// TENANTS.SCOPE.TOKEN. The nginx maps in the chart's gateway-values.yaml depend on these user names
// and file names.
//
// A user name that includes a tenant or scope which its token has lost is moved from .htpasswd to
// narrowed.htpasswd. The gateway accepts it only if a file TOKEN.SCOPE.TENANT shows that the token
// still has the requested access. These are the "narrowing files".
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "provision/grant.hpp"
#include "provision/secret.hpp"

namespace tempo_admission::provision {

// Identifies one of the passwords of a token. nginx reads only the first line for a user name, so
// each password needs its own user names, and they end differently:
//
//   TOKEN                    the first password
//   TOKEN-vGENERATION-       after a rotation; the final dash makes it an invalid token name
//   TOKEN-vGENERATION-mMOVE- after the token's Secret has moved to another namespace
struct PasswordId {
  std::string token;
  int generation = 1;
  int move = 0;  // How often this generation was reissued for another namespace.
  auto operator<=>(const PasswordId&) const = default;
};

// The password file's data for one password of a token. There are several user names if the token's
// tenants or scopes have changed, because a user name encodes both.
struct Login {
  std::string hash;
  std::vector<std::string> users;  // Oldest first.
  // The RFC 3339 time at which this password expires, if a rotation has replaced it.
  std::string valid_until = {};
  // The namespace of the token's Secret. Empty if it is the password file's namespace, or was not
  // recorded.
  std::string secret_namespace = {};
  // The `oldValueUntil` of the rotation that created this password, if that time was then still in
  // the future. It identifies the rotation if the user repeats it after a rollback.
  std::string planned_overlap_end = {};
  // The `generation` in the ConfigMap, if a rollback has made it lower than this password's.
  std::string rolled_back_generation = {};
  bool operator==(const Login&) const = default;
};
using Logins = std::map<PasswordId, Login>;

struct Passwords {
  Logins logins;
  // Tokens that are waiting for a password. Each maps to the password file's resourceVersion for
  // which the password must have been issued.
  std::map<std::string, std::string> pending;
};

[[nodiscard]] Passwords read_passwords(const Secret& file);
// Returns the Secret with its files rewritten from `passwords`. `grants` must have an entry for
// each token. A user name with a tenant or scope that its token has lost is left out of .htpasswd.
[[nodiscard]] Secret render_password_files(Secret file, const Passwords& passwords,
                                           const Grants& grants);

// Returns whether the key is narrowed.htpasswd or has the form TOKEN.SCOPE.TENANT.
[[nodiscard]] bool is_access_narrowing_file(std::string_view key);

// Returns, for example, "team-a|team-b.read.grafana".
[[nodiscard]] std::string format_user_name(const PasswordId& password_id, const Grant& grant);

// Returns the tenants and scopes that a user name encodes. Both are empty if the name does not have
// the form TENANTS.SCOPE.TOKEN.
[[nodiscard]] Grant grant_from_user_name(std::string_view user);

// Returns whether the grant allows all tenants and scopes that the user name encodes.
[[nodiscard]] bool is_within_grant(std::string_view user, const Grant& grant);

}  // namespace tempo_admission::provision
