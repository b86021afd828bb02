// Finds the clients that lose access or must read their token's Secret again. At the gateway, the
// user name encodes the token's tenants and scopes, so it changes with them.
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
  std::set<std::string> tenants;  // empty if the token does not work
  std::set<std::string> scopes;
  int generation = 1;
  bool has_overlap_ended = false;  // whether the rotation's `oldValueUntil` has passed
};

GatewayLogin gateway_login_of_token(const DeclaredObjects& declared, const std::string& name,
                                    std::chrono::sys_seconds now) {
  const DeclaredObjects::Token& token = declared.tokens.at(name);
  const auto policy = declared.access_policies.find(token.access_policy);
  if (!token.is_active || expiry_at(now, token.expiration) == Expiry::passed ||
      policy == declared.access_policies.end())
    return {};
  return {.tenants = active_tenants(declared, token.access_policy),
          .scopes = policy->second.scopes,
          .generation = token.generation,
          .has_overlap_ended = expiry_at(now, token.old_value_until) == Expiry::passed};
}

bool has_all_tenants_and_scopes_of(const GatewayLogin& login, const GatewayLogin& other) {
  return std::ranges::includes(login.tenants, other.tenants) &&
         std::ranges::includes(login.scopes, other.scopes);
}

// Returns why clients that use `old_login` must restart, or "" if they need not. Losing access does
// not always require a restart: the old user name still works for requests to a single remaining
// tenant, and every write is such a request.
std::string_view explain_restart(const GatewayLogin& old_login, const GatewayLogin& new_login) {
  if (new_login.tenants.empty()) return {};
  const bool keeps_a_tenant = std::ranges::any_of(
      old_login.tenants,
      [&](const std::string& tenant) { return new_login.tenants.contains(tenant); });
  if (!keeps_a_tenant || new_login.generation > old_login.generation)
    return "it gets a new password";
  if (!has_all_tenants_and_scopes_of(new_login, old_login) && old_login.tenants.size() > 1 &&
      new_login.scopes.contains("traces:read"))
    return "queries with its old user name get 401";
  return has_all_tenants_and_scopes_of(old_login, new_login)
             ? ""
             : "its old user name lacks the new access";
}

}  // namespace

bool ends_gateway_access(const DeclaredObjects& before, const DeclaredObjects& after,
                         std::chrono::sys_seconds now) {
  return std::ranges::any_of(before.tokens, [&](const auto& token) {
    const GatewayLogin held = gateway_login_of_token(before, token.first, now);
    if (held.tenants.empty()) return false;
    if (!after.tokens.contains(token.first)) return true;
    const GatewayLogin wanted = gateway_login_of_token(after, token.first, now);
    const int oldest_generation = held.has_overlap_ended ? held.generation : 1;
    return !has_all_tenants_and_scopes_of(wanted, held) ||
           (wanted.has_overlap_ended && wanted.generation > oldest_generation);
  });
}

std::vector<ClientRestart> find_required_client_restarts(const DeclaredObjects& before,
                                                         const DeclaredObjects& after,
                                                         std::chrono::sys_seconds now) {
  std::vector<ClientRestart> restarts;
  for (const auto& [name, token] : after.tokens) {
    if (!before.tokens.contains(name)) continue;
    const auto reason = explain_restart(gateway_login_of_token(before, name, now),
                                        gateway_login_of_token(after, name, now));
    if (reason.empty()) continue;
    const std::string display_name = may_repeat(name) ? name : "<redacted>";
    restarts.push_back(
        {.token = display_name,
         .message = "restart the clients of token " + display_name + ": " + std::string(reason)});
  }
  return restarts;
}

}  // namespace tempo_admission::tempo
