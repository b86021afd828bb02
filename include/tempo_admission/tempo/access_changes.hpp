// What a change of a declaration means for who may do what. Pure. The functions also take objects
// with errors, and repeat nothing that looks like a secret.
#pragma once

#include <chrono>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::tempo {

// The rank of a change in a record that may be cut: the lowest comes first.
enum class AccessRank : std::uint8_t { widening, addition, restriction, rotation, renewal };

struct AccessChange {
  AccessRank rank;
  std::string line;  // "changed token ci: -status=active +status=inactive"
};

// Returns a line for each object that changes, ordered by rank. A line that would exceed
// `line_bytes` goes on in another one with the same beginning.
[[nodiscard]] std::vector<AccessChange> access_changes(const DeclaredObjects& before,
                                                       const DeclaredObjects& after,
                                                       std::size_t line_bytes = std::string::npos);

// Returns a line for each token that `after` no longer declares, and that keeps working with the
// admin API. The chart's templates/_token_changes.tpl must agree with this function.
[[nodiscard]] std::vector<std::string> describe_unrevoked_tokens(const DeclaredObjects& before,
                                                                 const DeclaredObjects& after,
                                                                 std::chrono::sys_seconds now);

struct ClientRestart {
  std::string token;
  std::string message;
};

// Returns the tokens whose former login at the gateway will not do all that the token may do. The
// chart's templates/_logins.tpl must agree with this function.
[[nodiscard]] std::vector<ClientRestart> find_required_client_restarts(
    const DeclaredObjects& before, const DeclaredObjects& after, std::chrono::sys_seconds now);

}  // namespace tempo_admission::tempo
