#include "tempo_admission/server/tls_identity.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "server/certificates.hpp"
#include "server/running_server.hpp"

namespace tempo_admission::server::testing {
namespace {

TlsPem good_pem() {
  return RunningServer::quick_pem();
}

std::string fault_of(const TlsPem& pem) {
  const auto identity = TlsIdentity::from_pem(pem);
  return identity ? "" : identity.error().message;
}

TEST(TlsIdentity, KnowsTheTimesOfItsCertificate) {
  CertificateRequest request;
  request.ends_in_seconds = 7200;
  const KeyPair pair = make_certificate(request);
  TlsPem pem;
  pem.certificate = pair.certificate;
  pem.key = pair.key;
  const auto identity = TlsIdentity::from_pem(pem);
  ASSERT_TRUE(identity);
  EXPECT_GT(identity->not_after(), std::chrono::system_clock::now() + std::chrono::minutes(119));
  EXPECT_LT(identity->not_before(), std::chrono::system_clock::now());
  EXPECT_FALSE(identity->asks_for_client_certificate());
}

TEST(TlsIdentity, Case072RefusesACertificateThatOnlyHasACommonName) {
  CertificateRequest request;
  request.dns_names.clear();
  const KeyPair pair = make_certificate(request);
  TlsPem pem;
  pem.certificate = pair.certificate;
  pem.key = pair.key;
  EXPECT_NE(fault_of(pem).find("subjectAltName"), std::string::npos);
}

TEST(TlsIdentity, Case077RefusesACertificateWithTheKeyOfAnother) {
  TlsPem pem = good_pem();
  pem.key = good_pem().key;
  EXPECT_EQ(fault_of(pem), "certificate and key do not match: key values mismatch");
}

struct PemCase {
  std::string text;
  std::string fault;
};

TEST(TlsIdentity, Case078RefusesKeysThatCannotBeRead) {
  const std::string key = good_pem().key;
  const std::vector<PemCase> cases = {
      {"", "key: the file is empty"},
      {"garbage", "key: cannot read a PEM private key"},
      {key.substr(0, key.size() / 2), "key: cannot read a PEM private key"},
      {std::string(10 << 20, 'A'), "key: larger than 262144 bytes"},
      {encrypt_key(key), "key: encrypted keys are not supported"},
  };
  for (const PemCase& c : cases) {
    TlsPem pem = good_pem();
    pem.key = c.text;
    EXPECT_TRUE(fault_of(pem).starts_with(c.fault)) << fault_of(pem);
  }
}

TEST(TlsIdentity, Case078RefusesCertificatesThatCannotBeRead) {
  const std::string certificate = good_pem().certificate;
  const std::vector<PemCase> cases = {
      {"", "certificate: the file is empty"},
      {"garbage", "certificate: no PEM certificate"},
      {certificate.substr(0, certificate.size() / 2), "certificate: cannot read a PEM block"},
      {std::string(10 << 20, '-'), "certificate: larger than 262144 bytes"},
  };
  for (const PemCase& c : cases) {
    TlsPem pem = good_pem();
    pem.certificate = c.text;
    EXPECT_TRUE(fault_of(pem).starts_with(c.fault)) << fault_of(pem);
  }
}

TEST(TlsIdentity, RefusesAClientCaThatCannotBeRead) {
  TlsPem pem = good_pem();
  pem.client_ca = "garbage";
  EXPECT_TRUE(fault_of(pem).starts_with("client CA: no PEM certificate")) << fault_of(pem);
}

// What a server shows whose certificate `issuer` signed, to clients that trust `ca`.
TlsPem signed_by(const KeyPair& issuer, const std::string& ca, CertificateRequest request = {}) {
  const KeyPair leaf = make_certificate(request, &issuer);
  TlsPem pem;
  pem.certificate = leaf.certificate;
  pem.key = leaf.key;
  pem.ca = ca;
  return pem;
}

constexpr const char* no_issuer =
    "certificate: refused by clients that trust this CA: unable to get local issuer certificate";

TEST(TlsIdentity, AcceptsACertificateThatOneOfTheCasSigned) {
  const KeyPair old_ca = make_authority("old");
  const KeyPair new_ca = make_authority("new");
  const std::string bundle = old_ca.certificate + new_ca.certificate;
  EXPECT_EQ(fault_of(signed_by(old_ca, bundle)), "");
  EXPECT_EQ(fault_of(signed_by(new_ca, bundle)), "");
}

TEST(TlsIdentity, RefusesACertificateThatNoneOfTheCasSigned) {
  const KeyPair issuer = make_authority("one");
  EXPECT_EQ(fault_of(signed_by(issuer, make_authority("two").certificate)), no_issuer);
  const std::string of_the_same_name = make_authority("one").certificate;
  EXPECT_TRUE(fault_of(signed_by(issuer, of_the_same_name)).starts_with("certificate: refused"));
}

TEST(TlsIdentity, FollowsTheServedChainToTheCa) {
  const KeyPair root = make_authority("root");
  const KeyPair intermediate = make_authority("intermediate", &root);
  TlsPem pem = signed_by(intermediate, root.certificate);
  EXPECT_EQ(fault_of(pem), no_issuer);
  pem.certificate += intermediate.certificate;
  EXPECT_EQ(fault_of(pem), "");
}

TEST(TlsIdentity, TakesAnIntermediateCaForAnAnchorAsTheApiServerDoes) {
  const KeyPair root = make_authority("root");
  const KeyPair intermediate = make_authority("intermediate", &root);
  EXPECT_EQ(fault_of(signed_by(intermediate, intermediate.certificate)), "");
}

TEST(TlsIdentity, RefusesACertificateForClientsIfTheCaIsGiven) {
  const KeyPair ca = make_authority();
  CertificateRequest request;
  request.usage = "clientAuth";
  EXPECT_TRUE(fault_of(signed_by(ca, ca.certificate, request)).ends_with("certificate purpose"));
}

TEST(TlsIdentity, LeavesTheEndOfTheCertificateOutOfWhatTheCaIsAskedFor) {
  const KeyPair ca = make_authority();
  CertificateRequest request;
  request.starts_in_seconds = -7200;
  request.ends_in_seconds = -3600;
  EXPECT_EQ(fault_of(signed_by(ca, ca.certificate, request)), "");
}

TEST(TlsIdentity, RefusesACaThatCannotBeRead) {
  EXPECT_EQ(fault_of(signed_by(make_authority(), "garbage")), "CA: no PEM certificate found");
}

TEST(TlsIdentity, Case080LoadsAnExpiredCertificateForTheCallerToSee) {
  CertificateRequest request;
  request.starts_in_seconds = -7200;
  request.ends_in_seconds = -3600;
  const KeyPair pair = make_certificate(request);
  TlsPem pem;
  pem.certificate = pair.certificate;
  pem.key = pair.key;
  const auto identity = TlsIdentity::from_pem(pem);
  ASSERT_TRUE(identity);
  EXPECT_LT(identity->not_after(), std::chrono::system_clock::now());
}

}  // namespace
}  // namespace tempo_admission::server::testing
