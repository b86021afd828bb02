// Finds the clients that must read their token's Secret again. At the gateway, a user name holds
// the tenants and scopes of its token.
#include <algorithm>
#include <chrono>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/tempo/access_changes.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

struct GatewayLogin {
  std::set<std::string> tenants;  // none if the token does not work
  std::set<std::string> scopes;
  int generation = 1;
};

GatewayLogin login_of(const DeclaredObjects& declared, const std::string& name,
                      std::chrono::sys_seconds now) {
  const DeclaredObjects::Token& token = declared.tokens.at(name);
  const auto policy = declared.access_policies.find(token.access_policy);
  if (!token.is_active || expiry_at(now, token.expiration) == Expiry::passed ||
      policy == declared.access_policies.end())
    return {};
  return {.tenants = active_tenants(declared, token.access_policy),
          .scopes = policy->second.scopes,
          .generation = token.generation};
}

bool allows_all_of(const GatewayLogin& login, const GatewayLogin& other) {
  return std::ranges::includes(login.tenants, other.tenants) &&
         std::ranges::includes(login.scopes, other.scopes);
}

// Returns "" if a restart changes nothing. A user name that holds more than its token has works
// only in requests for one tenant, and every write is such a request.
std::string_view why_restart(const GatewayLogin& held, const GatewayLogin& wanted) {
  if (wanted.tenants.empty()) return {};
  const bool keeps_a_tenant = std::ranges::any_of(
      held.tenants, [&](const std::string& tenant) { return wanted.tenants.contains(tenant); });
  if (!keeps_a_tenant || wanted.generation > held.generation) return "it gets a new password";
  if (!allows_all_of(wanted, held) && held.tenants.size() > 1 &&
      wanted.scopes.contains("traces:read"))
    return "queries with its old user name get 401";
  return allows_all_of(held, wanted) ? "" : "its old user name lacks the new access";
}

}  // namespace

std::vector<ClientRestart> find_required_client_restarts(const DeclaredObjects& before,
                                                         const DeclaredObjects& after,
                                                         std::chrono::sys_seconds now) {
  std::vector<ClientRestart> restarts;
  for (const auto& [name, token] : after.tokens) {
    if (!before.tokens.contains(name)) continue;
    const auto reason = why_restart(login_of(before, name, now), login_of(after, name, now));
    if (reason.empty()) continue;
    const std::string shown = may_repeat(name) ? name : "<redacted>";
    restarts.push_back(
        {.token = shown,
         .message = "restart the clients of token " + shown + ": " + std::string(reason)});
  }
  return restarts;
}

}  // namespace tempo_admission::tempo
