// Helpers for declared tokens: their tenants, their expiry, and their description in messages. The
// functions are pure, and accept declarations with errors.
#pragma once

#include <chrono>
#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/tempo/declared_objects.hpp"

namespace tempo_admission::tempo {

// Returns the access policy's tenants, except the inactive ones. Returns an empty set if the access
// policy is inactive or undeclared.
[[nodiscard]] std::set<std::string> active_tenants(const DeclaredObjects& declared,
                                                   const std::string& access_policy);

enum class Expiry : std::uint8_t { distant, soon, passed };

// Classifies an RFC 3339 expiration time. An empty or invalid one counts as `distant`.
[[nodiscard]] Expiry expiry_at(std::chrono::sys_seconds now, std::string_view expiration);

// Returns "token 'ci'", or "the token" if `name` is empty.
[[nodiscard]] std::string describe_token(std::string_view name);

// Returns " (tenants 'a', 'b')" for the end of a message, or "" without tenants. After about 200
// bytes, the list ends with "and N more".
[[nodiscard]] std::string format_tenant_list_in_parentheses(const std::set<std::string>& tenants);

// Returns whether the finding's message already identifies its token and that token's tenants. Such
// a message is understandable without a position in the file.
[[nodiscard]] bool names_its_token(const Diagnostic& finding);

// Appends "; the same holds for token 'NAME'" to the message of `finding`. `duplicate` must be the
// same finding for another token.
void append_duplicate_token_to_message(Diagnostic& finding, const Diagnostic& duplicate);

}  // namespace tempo_admission::tempo
