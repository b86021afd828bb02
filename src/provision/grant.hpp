// A Grant is the effective access of one declared token, with its access policy and tenants
// resolved.
#pragma once

#include <chrono>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"
#include "tempo_admission/tempo/declared_tokens.hpp"

namespace tempo_admission::provision {

struct Grant {
  std::string secret_namespace;
  std::string secret_name;
  std::set<std::string> tenants;  // Only active tenants. Empty if the access policy is inactive.
  std::set<std::string> scopes;
  std::string end_reason;  // Why the token has ended: "inactive" or "expired". Otherwise empty.
  int generation = 1;
  std::string old_value_until;     // An RFC 3339 time. Empty if there is no rotation.
  bool has_overlap_ended = false;  // Whether old_value_until has passed.
  // The generation in the declaration, even if the policy blocks the rotation. It is 0 if the
  // declaration cannot be interpreted.
  int declared_generation = 0;

  [[nodiscard]] bool is_usable() const { return end_reason.empty() && !tenants.empty(); }
};

using Grants = std::map<std::string, Grant>;  // Keyed by the token's name.

template <class Object>
[[nodiscard]] const Object& find_declared_or_default(const std::map<std::string, Object>& objects,
                                                     const std::string& name) {
  static const Object active_and_empty{};
  const auto found = objects.find(name);
  return found == objects.end() ? active_and_empty : found->second;
}

// Resolves each declared token. The Secrets' names and namespaces must match those that the chart's
// templates/_secrets.tpl puts into its RBAC roles.
[[nodiscard]] Grants resolve_grants(const tempo::DeclaredObjects& declared,
                                    const std::string& own_namespace, std::chrono::sys_seconds now);

// Returns the tokens in this state of expiry, except those that are revoked anyway. The expiration
// nearest to `now` comes first.
[[nodiscard]] std::vector<ExpiringToken> find_tokens_by_expiry(
    tempo::Expiry expiry, const tempo::DeclaredObjects& declared, std::chrono::sys_seconds now);

}  // namespace tempo_admission::provision
