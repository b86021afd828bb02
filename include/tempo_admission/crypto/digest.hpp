// Hashes and random strings, implemented with OpenSSL.
#pragma once

#include <cstddef>
#include <string>
#include <string_view>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::crypto {

[[nodiscard]] std::string sha256_hex(std::string_view text);

// Returns `name` if it fits in `max_size`, or else a prefix followed by a hash of the whole name.
[[nodiscard]] std::string shortened(std::string_view name, std::size_t max_size);

// Returns a password hash for nginx, in the format "{SSHA}...". Of nginx's salted hashes, only this
// one is fast enough to check on every request. A fast hash is safe here, because the passwords are
// random and so cannot be brute-forced.
[[nodiscard]] std::string salted_sha1(std::string_view password, std::string_view salt);

// Fails if OpenSSL does not provide SHA-1. Call this function before the first salted_sha1().
[[nodiscard]] Result<void> check_password_hash_support();

// Returns `bytes` cryptographically secure random bytes, as two hex digits each.
[[nodiscard]] Result<std::string> random_hex(std::size_t bytes);

}  // namespace tempo_admission::crypto
