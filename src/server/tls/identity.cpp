#include "tempo_admission/server/tls_identity.hpp"

#include <openssl/asn1.h>
#include <openssl/err.h>

#include <algorithm>
#include <ctime>
#include <span>

#include "server/tls/openssl_handles.hpp"

namespace tempo_admission::server {
namespace {

using SystemTime = std::chrono::system_clock::time_point;

// A CA may end in the year 9999, and the clock ends in 2262.
SystemTime time_of(const ASN1_TIME* time) {
  std::tm utc{};
  if (time == nullptr || ASN1_TIME_to_tm(time, &utc) != 1) return {};
  const std::time_t latest = std::chrono::system_clock::to_time_t(SystemTime::max());
  return std::chrono::system_clock::from_time_t(std::min(timegm(&utc), latest));
}

// The earliest end of the leaf and of the issuers that follow it.
SystemTime end_of_served_chain(std::span<const CertificateHandle> served) {
  X509* subject = served.front().get();
  SystemTime end = time_of(X509_get0_notAfter(subject));
  for (const CertificateHandle& issuer : served.subspan(1)) {
    if (X509_check_issued(issuer.get(), subject) != X509_V_OK) continue;
    subject = issuer.get();
    end = std::min(end, time_of(X509_get0_notAfter(subject)));
  }
  return end;
}

SystemTime earliest_end(STACK_OF(X509) * chain) {
  SystemTime end = SystemTime::max();
  for (int i = 0; i < sk_X509_num(chain); ++i)
    end = std::min(end, time_of(X509_get0_notAfter(sk_X509_value(chain, i))));
  return end;
}

// Verifies the served chain as the API server does: each certificate of its caBundle is an anchor,
// self-signed or not. No time fails it; the result says when the chain that it has built ends.
Result<SystemTime> verify_chain(SSL_CTX* context, std::span<const CertificateHandle> authorities) {
  const StoreHandle trusted(X509_STORE_new());
  for (const auto& authority : authorities)
    if (X509_STORE_add_cert(trusted.get(), authority.get()) != 1)
      return failure("CA: " + take_openssl_error());
  X509_STORE_set_flags(trusted.get(), X509_V_FLAG_PARTIAL_CHAIN | X509_V_FLAG_NO_CHECK_TIME);
  STACK_OF(X509)* chain = nullptr;
  SSL_CTX_get0_chain_certs(context, &chain);
  const VerificationHandle verification(X509_STORE_CTX_new());
  if (X509_STORE_CTX_init(verification.get(), trusted.get(), SSL_CTX_get0_certificate(context),
                          chain) != 1 ||
      X509_STORE_CTX_set_purpose(verification.get(), X509_PURPOSE_SSL_SERVER) != 1)
    return failure("certificate: " + take_openssl_error());
  if (X509_verify_cert(verification.get()) == 1)
    return earliest_end(X509_STORE_CTX_get0_chain(verification.get()));
  const int reason = X509_STORE_CTX_get_error(verification.get());
  ERR_clear_error();
  return failure(std::string("certificate: refused by clients that trust this CA: ") +
                 X509_verify_cert_error_string(reason));
}

// A bundle may hold a CA beside its renewal with the same key. The API server takes any chain that
// is valid, so the one that lasts longest counts.
Result<SystemTime> end_of_trusted_chain(SSL_CTX* context, const std::string& ca_pem) {
  const auto authorities = read_certificates(ca_pem, "CA");
  if (!authorities) return tl::unexpected(authorities.error());
  return verify_chain(context, *authorities).map([&](SystemTime end) {
    for (const CertificateHandle& authority : *authorities)
      end = std::max(end, verify_chain(context, {&authority, 1}).value_or(end));
    return end;
  });
}

}  // namespace

Result<SystemTime> end_of_bundle(std::string_view pem) {
  return read_certificates(pem, "CA").map([](const auto& authorities) {
    SystemTime end;
    for (const CertificateHandle& authority : authorities)
      end = std::max(end, time_of(X509_get0_notAfter(authority.get())));
    return end;
  });
}

AlternativeNames alternative_names(const X509* certificate) {
  AlternativeNames names;
  auto* list = static_cast<GENERAL_NAMES*>(
      X509_get_ext_d2i(certificate, NID_subject_alt_name, nullptr, nullptr));
  for (int i = 0; i < sk_GENERAL_NAME_num(list); ++i) {
    const GENERAL_NAME* name = sk_GENERAL_NAME_value(list, i);
    if (name->type == GEN_IPADD) names.has_address = true;
    if (name->type != GEN_DNS) continue;
    const auto* text = ASN1_STRING_get0_data(name->d.dNSName);
    names.dns.emplace_back(reinterpret_cast<const char*>(text),
                           static_cast<std::size_t>(ASN1_STRING_length(name->d.dNSName)));
  }
  GENERAL_NAMES_free(list);
  return names;
}

Result<TlsIdentity> TlsIdentity::from_pem(const TlsPem& pem) {
  const auto certificates = read_certificates(pem.certificate, "certificate");
  if (!certificates) return tl::unexpected(certificates.error());
  const X509* leaf = certificates->front().get();
  const AlternativeNames names = alternative_names(leaf);
  if (names.dns.empty() && !names.has_address)
    return failure(
        "certificate: no DNS name or address in subjectAltName; the API server ignores the common "
        "name");
  TlsIdentity identity(pem);
  identity.not_before_ = time_of(X509_get0_notBefore(leaf));
  identity.not_after_ = time_of(X509_get0_notAfter(leaf));
  // Creating a context finds all other problems.
  const auto context = make_tls_context(identity);
  if (!context) return tl::unexpected(context.error());
  const Result<SystemTime> end = pem.ca.empty() ? end_of_served_chain(*certificates)
                                                : end_of_trusted_chain(context->get(), pem.ca);
  if (!end) return tl::unexpected(end.error());
  identity.chain_not_after_ = *end;
  return identity;
}

}  // namespace tempo_admission::server
