// Hashes and random strings, from OpenSSL. Knows nothing of tokens.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::crypto {

[[nodiscard]] std::string sha256_hex(std::string_view text);

// Returns `name` if it fits, or else its beginning and a hash of all of it.
[[nodiscard]] std::string shortened(std::string_view name, std::size_t max_size);

// Returns "{SSHA}...", the only salted hash of nginx that is fast enough for every request. It is
// safe for random passwords, which cannot be guessed at any speed.
[[nodiscard]] std::string salted_sha1(std::string_view password, std::string_view salt);

// Error: OpenSSL's providers lack what salted_sha1() needs. Ask this before any password is hashed.
[[nodiscard]] Result<void> check_password_hash_support();

// Returns two digits for each byte from the system's secure generator.
[[nodiscard]] Result<std::string> random_hex(std::size_t bytes);

}  // namespace tempo_admission::crypto
