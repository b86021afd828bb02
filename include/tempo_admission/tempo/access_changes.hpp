// Describes how a change to the declared tenants affects access. The functions are pure, accept
// declarations with errors, and never print a value that looks like a secret.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::tempo {

// The sort order of changes. The most important come first, because the list may be truncated.
enum class AccessRank : std::uint8_t { widening, addition, restriction, rotation, renewal };

struct AccessChange {
  AccessRank rank;
  std::string line;  // "changed token ci: -status=active +status=inactive"
};

// Returns a line for each changed object, ordered by rank. A line that would exceed `line_bytes`
// continues in another line with the same prefix.
[[nodiscard]] std::vector<AccessChange> access_changes(const DeclaredObjects& before,
                                                       const DeclaredObjects& after,
                                                       std::size_t line_bytes = std::string::npos);

// Returns whether the change takes a tenant or a scope from a token that works at the gateway, or
// ends one of its passwords through a rotation whose `oldValueUntil` has passed.
[[nodiscard]] bool ends_gateway_access(const DeclaredObjects& before, const DeclaredObjects& after,
                                       std::chrono::sys_seconds now);

struct ClientRestart {
  std::string token;
  std::string message;
};

// Returns the tokens whose clients must restart, because their old gateway credentials no longer
// grant the token's full access. The chart's templates/_logins.tpl must agree with this function.
[[nodiscard]] std::vector<ClientRestart> find_required_client_restarts(
    const DeclaredObjects& before, const DeclaredObjects& after, std::chrono::sys_seconds now);

}  // namespace tempo_admission::tempo
