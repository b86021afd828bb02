// What the room makes of OpenSSL: owning pointers, its error queue as a string, certificates and
// contexts.
#pragma once

#include <openssl/bio.h>
#include <openssl/err.h>
#include <openssl/evp.h>
#include <openssl/ssl.h>
#include <openssl/x509.h>
#include <openssl/x509v3.h>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/base/result.hpp"
#include "tempo_admission/server/tls_identity.hpp"

namespace tempo_admission::server {

template <auto free_function>
struct FreedBy {
  template <class T>
  void operator()(T* object) const {
    free_function(object);
  }
};

using BioHandle = std::unique_ptr<BIO, FreedBy<&BIO_free>>;
using KeyHandle = std::unique_ptr<EVP_PKEY, FreedBy<&EVP_PKEY_free>>;
using CertificateHandle = std::unique_ptr<X509, FreedBy<&X509_free>>;
using ContextHandle = std::unique_ptr<SSL_CTX, FreedBy<&SSL_CTX_free>>;
using SslHandle = std::unique_ptr<SSL, FreedBy<&SSL_free>>;
using StoreHandle = std::unique_ptr<X509_STORE, FreedBy<&X509_STORE_free>>;
using VerificationHandle = std::unique_ptr<X509_STORE_CTX, FreedBy<&X509_STORE_CTX_free>>;

// The newest entry of this thread's error queue, e.g. "key values mismatch"; empties the queue.
[[nodiscard]] inline std::string take_openssl_error() {
  const unsigned long code = ERR_peek_last_error();
  const char* reason = ERR_reason_error_string(code);
  ERR_clear_error();
  return reason != nullptr ? reason : "unknown error";
}

// All certificates in the PEM of bounded size (pem_limit_bytes), at least one. The error starts
// with `what`, e.g. "certificate".
[[nodiscard]] Result<std::vector<CertificateHandle>> read_certificates(std::string_view pem,
                                                                       std::string_view what);
// Returns one private key. An encrypted key is an error, because nobody can enter a passphrase.
[[nodiscard]] Result<KeyHandle> read_private_key(std::string_view pem);

// Restricts which clients with a certificate from the client CA may connect, by common name or DNS
// name. Handshakes of other clients fail; an empty list accepts all. Call once per context, which
// must verify its peers; the context then owns a copy of the names.
[[nodiscard]] Result<void> require_client_names(SSL_CTX* context,
                                                const std::vector<std::string>& names);

// What subjectAltName has.
struct AlternativeNames {
  std::vector<std::string> dns;
  bool has_address = false;
};
[[nodiscard]] AlternativeNames alternative_names(const X509* certificate);

// The TLS profile: TLS 1.2 (ECDHE with AEAD) and 1.3; no resumption, renegotiation, compression or
// early data, so that every connection is checked in full; ALPN http/1.1 or none. The caller owns
// the context; it shares nothing with other contexts of the same identity, so each worker's thread
// can use its own. Error: one line that names the PEM and the problem.
[[nodiscard]] Result<ContextHandle> make_tls_context(const TlsIdentity& identity);

}  // namespace tempo_admission::server
