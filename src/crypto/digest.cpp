#include "tempo_admission/crypto/digest.hpp"

#include <openssl/rand.h>
#include <openssl/sha.h>

#include <array>
#include <cstddef>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/base64.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/base/text_buffer.hpp"

namespace tempo_admission::crypto {
namespace {

std::string to_hex(std::span<const unsigned char> bytes) {
  constexpr std::string_view digits = "0123456789abcdef";
  std::string text;
  for (const unsigned byte : bytes) text.append({digits[byte / 16], digits[byte % 16]});
  return text;
}

const unsigned char* as_unsigned_bytes(std::string_view text) {
  return reinterpret_cast<const unsigned char*>(text.data());
}

}  // namespace

std::string sha256_hex(std::string_view text) {
  std::array<unsigned char, SHA256_DIGEST_LENGTH> digest{};
  SHA256(as_unsigned_bytes(text), text.size(), digest.data());
  return to_hex(digest);
}

std::string shortened(std::string_view name, std::size_t max_size) {
  constexpr std::size_t digits = 12;
  if (name.size() <= max_size) return std::string(name);
  return std::string(name.substr(0, max_size - digits)) + sha256_hex(name).substr(0, digits);
}

std::string salted_sha1(std::string_view password, std::string_view salt) {
  const std::string salted = std::string(password).append(salt);
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  SHA1(as_unsigned_bytes(salted), salted.size(), digest.data());
  TextBuffer text;
  text.append("{SSHA}");
  append_base64(text, std::string(digest.begin(), digest.end()).append(salt));
  return text.take();
}

Result<void> check_password_hash_support() {
  std::array<unsigned char, SHA_DIGEST_LENGTH> digest{};
  if (SHA1(as_unsigned_bytes(""), 0, digest.data()) == nullptr)
    return failure("OpenSSL does not offer SHA-1, which the gateway's password file needs");
  return {};
}

Result<std::string> random_hex(std::size_t bytes) {
  std::vector<unsigned char> random(bytes);
  if (RAND_bytes(random.data(), static_cast<int>(bytes)) != 1)
    return failure("the system has no random numbers");
  return to_hex(random);
}

}  // namespace tempo_admission::crypto
