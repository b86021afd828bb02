#include "provision/held_grants.hpp"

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

// A token's newest value comes last, and its last user name is the current one.
Grants grants_in(const Logins& logins) {
  Grants held;
  for (const auto& [value, login] : logins) {
    held[value.token] = grant_from_user_name(login.users.back());
    held[value.token].generation = value.generation;
  }
  return held;
}

void drop_inactive_tenants(Grant& held, const tempo::DeclaredObjects& written) {
  std::erase_if(held.tenants, [&](const std::string& tenant) {
    return !declared_or_default(written.tenants, tenant).is_active;
  });
}

// A rotation promises nothing, but its time still ends the old values.
Grant limited_to(Grant held, Grant grant) {
  grant.tenants = std::move(held.tenants);
  grant.scopes = std::move(held.scopes);
  if (grant.has_overlap_ended) return grant;
  grant.old_value_until.clear();
  grant.generation = held.generation;
  return grant;
}

void keep_common(std::set<std::string>& some, const std::set<std::string>& others) {
  std::erase_if(some, [&](const std::string& each) { return !others.contains(each); });
}

}  // namespace

Grants held_unless_ended(const Logins& logins, const tempo::DeclaredObjects& written,
                         Grants grants) {
  for (auto& [token, held] : grants_in(logins)) {
    drop_inactive_tenants(held, written);
    const std::string& policy = declared_or_default(written.tokens, token).access_policy;
    if (!declared_or_default(written.access_policies, policy).is_active) held.tenants.clear();
    grants[token] = limited_to(std::move(held), grants[token]);
    grants[token].declared_generation = 0;
  }
  return grants;
}

Grants held_and_granted(const Logins& logins, const Grants& grants) {
  Grants common = grants;
  for (auto& [token, held] : grants_in(logins)) {
    const auto granted = grants.find(token);
    if (granted == grants.end()) continue;
    keep_common(held.tenants, granted->second.tenants);
    keep_common(held.scopes, granted->second.scopes);
    if (held.scopes.empty()) held.tenants.clear();
    common[token] = limited_to(std::move(held), granted->second);
  }
  return common;
}

std::vector<Problem> keep_dropped(const Logins& logins, const tempo::DeclaredObjects& declared,
                                  const ValuelessKeys& keys, Grants& grants) {
  std::vector<Problem> problems;
  for (auto& [token, held] : grants_in(logins)) {
    if (grants.contains(token)) continue;
    const auto problem = dropped_by(keys, token, held, declared);
    drop_inactive_tenants(held, declared);
    if (!problem || !held.is_usable()) continue;
    problems.push_back(*problem);
    grants[token] = std::move(held);
  }
  return problems;
}

}  // namespace tempo_admission::provision
