#include "provision/grant.hpp"

#include <algorithm>
#include <chrono>
#include <string>
#include <utility>
#include <vector>
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::provision {
namespace {

using tempo::DeclaredObjects;

constexpr auto never = std::chrono::sys_seconds::max();

// Returns the namespace that is declared for the token's Secret, or "" if there is none. A token
// inherits its tenant's `secretNamespace` only if its access policy has exactly one realm (tenant).
std::string declared_secret_namespace(const DeclaredObjects::Token& token,
                                      const DeclaredObjects& declared) {
  if (!token.secret_namespace.empty()) return token.secret_namespace;
  const auto& realms =
      find_declared_or_default(declared.access_policies, token.access_policy).realms;
  if (realms.size() != 1) return {};
  return find_declared_or_default(declared.tenants, realms.front().tenant).secret_namespace;
}

}  // namespace

Grants resolve_grants(const DeclaredObjects& declared, const std::string& own_namespace,
                      std::chrono::sys_seconds now) {
  Grants grants;
  for (const auto& [name, token] : declared.tokens) {
    const auto& policy = find_declared_or_default(declared.access_policies, token.access_policy);
    Grant& grant = grants[name];
    grant.secret_name = "tempo-token-" + name;
    grant.secret_namespace = declared_secret_namespace(token, declared);
    if (grant.secret_namespace.empty()) grant.secret_namespace = own_namespace;
    grant.scopes = policy.scopes;
    grant.tenants = tempo::active_tenants(declared, token.access_policy);
    grant.generation = grant.declared_generation = token.generation;
    if (parse_rfc3339(token.old_value_until)) grant.old_value_until = token.old_value_until;
    grant.has_overlap_ended = parse_rfc3339(token.old_value_until).value_or(never) <= now;
    if (!token.is_active) {
      grant.end_reason = "inactive";
    } else if (tempo::expiry_at(now, token.expiration) == tempo::Expiry::passed) {
      grant.end_reason = "expired";
    } else if (!policy.is_active || (!policy.realms.empty() && grant.tenants.empty())) {
      // An undeclared access policy or tenant counts as active, so a misspelt name ends nothing.
      grant.end_reason = "its access policy or tenant is inactive";
      grant.paused_policy = token.access_policy;
    }
  }
  return grants;
}

std::vector<ExpiringToken> find_tokens_by_expiry(tempo::Expiry expiry,
                                                 const DeclaredObjects& declared,
                                                 std::chrono::sys_seconds now) {
  std::vector<ExpiringToken> tokens;
  for (const auto& [name, token] : declared.tokens) {
    if (!token.is_active || tempo::expiry_at(now, token.expiration) != expiry) continue;
    auto tenants = tempo::active_tenants(declared, token.access_policy);
    if (!tenants.empty())
      tokens.push_back(
          {.name = name, .tenants = std::move(tenants), .expiration = token.expiration});
  }
  std::ranges::stable_sort(tokens, {}, [now](const ExpiringToken& token) {
    return std::chrono::abs(parse_rfc3339(token.expiration).value_or(now) - now);
  });
  return tokens;
}

}  // namespace tempo_admission::provision
