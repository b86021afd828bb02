// The certificate, key and CAs of a server, checked together. Knows PEM, not files.
#pragma once

#include <chrono>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/result.hpp"

namespace tempo_admission::server {

// Input of TlsIdentity::from_pem(), as PEM. Contains the private key: never log it.
struct TlsPem {
  std::string certificate;                // leaf first, then its chain
  std::string key;                        // not encrypted
  std::string ca;                         // what clients trust; empty: the chain is not checked
  std::string client_ca;                  // empty: no client certificate is requested
  std::vector<std::string> client_names;  // accepted CN or DNS names; empty: any that the CA signed
};

inline constexpr std::size_t pem_limit_bytes = std::size_t{256}
                                               << 10;  // per PEM string, before decoding

// Error: the algorithms that the server needs, whatever its certificate, and that OpenSSL lacks.
[[nodiscard]] Result<void> check_tls_profile();

// When the last certificate of a bundle of CAs ends. Error: it has none that can be read.
[[nodiscard]] Result<std::chrono::system_clock::time_point> end_of_bundle(std::string_view pem);

// A certificate chain and the key that matches it. Immutable and cheap to copy; threads may share
// one.
class TlsIdentity {
 public:
  // Error: one line that names the PEM and the problem. The leaf must have a DNS name or address in
  // subjectAltName, as the API server requires, and one of `ca` must have signed the chain. An
  // expired certificate is accepted, because there may be no better one: check is_valid_at().
  [[nodiscard]] static Result<TlsIdentity> from_pem(const TlsPem& pem);

  [[nodiscard]] std::chrono::system_clock::time_point not_before() const { return not_before_; }
  [[nodiscard]] std::chrono::system_clock::time_point not_after() const { return not_after_; }
  // When clients stop trusting the leaf, because it or a CA above it ends.
  [[nodiscard]] std::chrono::system_clock::time_point chain_not_after() const {
    return chain_not_after_;
  }
  [[nodiscard]] bool is_valid_at(std::chrono::system_clock::time_point time) const {
    return not_before_ <= time && time < not_after_;
  }
  [[nodiscard]] bool asks_for_client_certificate() const { return !pem_->client_ca.empty(); }
  // Each worker decodes a copy of its own, so that they share nothing.
  [[nodiscard]] const TlsPem& pem() const { return *pem_; }

 private:
  explicit TlsIdentity(const TlsPem& pem) : pem_(std::make_shared<const TlsPem>(pem)) {}

  std::shared_ptr<const TlsPem> pem_;
  std::chrono::system_clock::time_point not_before_;
  std::chrono::system_clock::time_point not_after_;
  std::chrono::system_clock::time_point chain_not_after_;
};

}  // namespace tempo_admission::server
