// Computes grants when the declaration cannot be applied. Each token then keeps the access that the
// password file currently gives it, and the declaration can only reduce that access.
#pragma once

#include <vector>

#include "provision/grant.hpp"
#include "provision/password_file.hpp"
#include "provision/valueless_keys.hpp"
#include "tempo_admission/provision/outcome.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::provision {

// Returns the grants to use if the declaration cannot be interpreted. A token loses access only if
// it has expired, or if the declaration marks the token, its access policy or a tenant as inactive.
[[nodiscard]] Grants current_grants_minus_revoked(const Logins& logins,
                                                  const tempo::DeclaredObjects& raw_objects,
                                                  Grants grants);

// Returns the grants to use if the policy forbids the declaration. Each token keeps the tenants and
// scopes that are both in the password file and in its declared grant.
[[nodiscard]] Grants intersect_with_current_grants(const Logins& logins, const Grants& grants);

// A Helm key without a value may have dropped tokens by mistake. Adds the current grant of each
// such token to `grants`, without its inactive tenants, and returns a problem for each.
[[nodiscard]] std::vector<Problem> keep_dropped_tokens(const Logins& logins,
                                                       const tempo::DeclaredObjects& declared,
                                                       const ValuelessKeys& keys, Grants& grants);

}  // namespace tempo_admission::provision
