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

// Returns each token's access for the case that the declared tenants have an error. A token keeps
// its current access, unless it has expired or is declared inactive. Declaring its access policy or
// one of its tenants inactive takes effect too.
[[nodiscard]] Grants current_grants_minus_revoked(const Logins& logins,
                                                  const tempo::DeclaredObjects& raw_objects,
                                                  Grants grants);

// Returns each token's access for the case that the policy forbids the declared tenants. A token
// keeps only the tenants and scopes that it has now and that are still declared.
[[nodiscard]] Grants intersect_with_current_grants(const Logins& logins, const Grants& grants);

// Keeps tokens valid that may have been dropped by a mistake in the Helm values, such as a bare
// `tokens:`. Adds each such token's current access to `grants`, without inactive tenants. Returns a
// problem for each of those tokens.
[[nodiscard]] std::vector<Problem> keep_accidentally_dropped_tokens(
    const Logins& logins, const tempo::DeclaredObjects& declared, const ValuelessKeys& keys,
    Grants& grants);

}  // namespace tempo_admission::provision
