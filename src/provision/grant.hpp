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
  std::string end_reason;  // Why the token has ended, such as "expired". Otherwise empty.
  // The token's access policy, if the token has ended only because that policy is inactive or all
  // of its tenants are. Otherwise empty.
  std::string paused_policy;
  int generation = 1;
  // Until when (RFC 3339) the old password stays valid after a rotation. Empty without a rotation.
  std::string old_value_until;
  bool has_overlap_ended = false;  // Whether old_value_until has passed.
  // The token's `generation` as the user wrote it, even if the policy blocks that rotation. It is 0
  // if the declared tenants have an error.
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

// Works out the tenants, scopes and Secret of each declared token. The Secrets' names and
// namespaces must match those that the chart's templates/_secrets.tpl puts into its RBAC roles.
[[nodiscard]] Grants resolve_grants(const tempo::DeclaredObjects& declared,
                                    const std::string& own_namespace, std::chrono::sys_seconds now);

// Returns the tokens that have expired, or that expire soon, depending on `expiry`. Inactive tokens
// and tokens without an active tenant are left out. The expiration nearest to `now` comes first.
[[nodiscard]] std::vector<ExpiringToken> find_tokens_by_expiry(
    tempo::Expiry expiry, const tempo::DeclaredObjects& declared, std::chrono::sys_seconds now);

}  // namespace tempo_admission::provision
