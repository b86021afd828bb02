#include "provision/current_grants.hpp"

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "provision/grant.hpp"
#include "provision/password_file.hpp"
#include "provision/valueless_keys.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {
namespace {

// Returns the access that each token has according to the password file. `logins` is sorted by
// generation, so a token's newest password wins. Its last user name encodes the current access.
Grants current_grants_from_logins(const Logins& logins) {
  Grants grants;
  for (const auto& [password_id, login] : logins) {
    grants[password_id.token] = grant_from_user_name(login.users.back());
    grants[password_id.token].generation = password_id.generation;
  }
  return grants;
}

void drop_inactive_tenants(Grant& current, const tempo::DeclaredObjects& raw_objects) {
  std::erase_if(current.tenants, [&](const std::string& tenant) {
    return !find_declared_or_default(raw_objects.tenants, tenant).is_active;
  });
}

// Returns the declared `grant`, but with the tenants and scopes that the token has now. A declared
// rotation is ignored, unless its `oldValueUntil` has passed and so revokes the old passwords.
Grant limit_to_current_access(Grant current, Grant grant) {
  grant.tenants = std::move(current.tenants);
  grant.scopes = std::move(current.scopes);
  if (grant.has_overlap_ended) return grant;
  grant.old_value_until.clear();
  grant.generation = current.generation;
  return grant;
}

void intersect_in_place(std::set<std::string>& target, const std::set<std::string>& others) {
  std::erase_if(target, [&](const std::string& element) { return !others.contains(element); });
}

}  // namespace

Grants current_grants_minus_revoked(const Logins& logins, const tempo::DeclaredObjects& raw_objects,
                                    Grants grants) {
  for (auto& [token, current] : current_grants_from_logins(logins)) {
    drop_inactive_tenants(current, raw_objects);
    grants[token] = limit_to_current_access(std::move(current), grants[token]);
    grants[token].declared_generation = 0;
  }
  return grants;
}

Grants intersect_with_current_grants(const Logins& logins, const Grants& grants) {
  Grants common = grants;
  for (auto& [token, current] : current_grants_from_logins(logins)) {
    const auto granted = grants.find(token);
    if (granted == grants.end()) continue;
    intersect_in_place(current.tenants, granted->second.tenants);
    intersect_in_place(current.scopes, granted->second.scopes);
    if (current.scopes.empty()) current.tenants.clear();
    common[token] = limit_to_current_access(std::move(current), granted->second);
  }
  return common;
}

std::vector<Problem> keep_accidentally_dropped_tokens(const Logins& logins,
                                                      const tempo::DeclaredObjects& declared,
                                                      const ValuelessKeys& keys, Grants& grants) {
  std::vector<Problem> problems;
  for (auto& [token, current] : current_grants_from_logins(logins)) {
    if (grants.contains(token)) continue;
    const auto problem = check_if_token_dropped_by_empty_helm_key(keys, token, current, declared);
    drop_inactive_tenants(current, declared);
    if (!problem || !current.is_usable()) continue;
    problems.push_back(*problem);
    grants[token] = std::move(current);
  }
  return problems;
}

}  // namespace tempo_admission::provision
