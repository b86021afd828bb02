// The files of the gateway's Secret. A user name is TENANTS.SCOPE.TOKEN. The maps in the chart's
// gateway-values.yaml read the same user names and file names. Pure.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "provision/grant.hpp"
#include "provision/secret.hpp"

namespace tempo_admission::provision {

// nginx reads only the first line of a user name, so each value of a token has its own names. After
// a rotation they end in TOKEN-vGENERATION-, which is not a valid name of any token, and after a
// move in TOKEN-vGENERATION-mMOVE-.
struct TokenValue {
  std::string token;
  int generation = 1;
  int move = 0;  // counts the values that this generation got for other namespaces
  auto operator<=>(const TokenValue&) const = default;
};

// A value has several user names after its grant has changed.
struct Login {
  std::string hash;
  std::vector<std::string> users;  // the oldest first
  std::string until = {};          // RFC 3339: what the rotation that replaced it has promised
  std::string place = {};  // its Secret's namespace; empty if that is the file's, or was not noted
  // The oldValueUntil of the rotation that made it, if that time had not passed yet.
  std::string planned = {};
  // The declared generation while that is lower than its own, as after a rollback.
  std::string declared = {};
  bool operator==(const Login&) const = default;
};
using Logins = std::map<TokenValue, Login>;

struct Passwords {
  Logins logins;
  // For a token without a login: the version of the file for which its password may be issued.
  std::map<std::string, std::string> pending;
};

[[nodiscard]] Passwords read_passwords(const Secret& file);
// Each login needs a grant. A user name that exceeds its grant is kept out of .htpasswd.
[[nodiscard]] Secret render_password_files(Secret file, const Passwords& passwords,
                                           const Grants& grants);

// True for narrowed.htpasswd and for TOKEN.SCOPE.TENANT.
[[nodiscard]] bool is_narrowing_file(std::string_view key);

// Returns, for example, "team-a|team-b.read.grafana".
[[nodiscard]] std::string user_name(const TokenValue& value, const Grant& grant);

// Returns the tenants and scopes that a user name stands for; none if it is not one of ours.
[[nodiscard]] Grant grant_from_user_name(std::string_view user);

// True if the gateway lets `user` do nothing that the grant does not allow.
[[nodiscard]] bool is_within_grant(std::string_view user, const Grant& grant);

}  // namespace tempo_admission::provision
