// Which tenants a declared token reaches, when it ends, and how messages name it. Pure. All
// functions also take objects with errors.
#pragma once

#include <chrono>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::tempo {

// Returns the access policy's tenants that are not inactive; none if it is inactive or undeclared.
[[nodiscard]] std::set<std::string> active_tenants(const DeclaredObjects& declared,
                                                   const std::string& access_policy);

enum class Expiry : std::uint8_t { distant, soon, passed };

// An expiration that is empty or invalid is distant.
[[nodiscard]] Expiry expiry_at(std::chrono::sys_seconds now, std::string_view expiration);

// Returns "token 'ci'".
[[nodiscard]] std::string describe_token(std::string_view name);

// Returns " (tenants 'a', 'b')" for the end of a message, or "" without tenants. Names beyond about
// 200 bytes are only counted.
[[nodiscard]] std::string format_tenants_suffix(const std::set<std::string>& tenants);

// Returns whether the finding's message names a token and its tenants, and so needs no position.
[[nodiscard]] bool names_its_token(const Diagnostic& finding);

// Takes two such findings that differ only in their token, and makes the first speak for both.
void merge_token_into_message(Diagnostic& finding, const Diagnostic& twin);

}  // namespace tempo_admission::tempo
