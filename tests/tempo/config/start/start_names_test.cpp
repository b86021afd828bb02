#include <gtest/gtest.h>

#include <string>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::start_names_test {
namespace {

TEST(StartNames, AreCorrectedToTheNearest) {
  EXPECT_EQ(warned("storage: {trace: {backend: locl}}\n"),
            "1:28 config/unknown-value storage.trace.backend: unknown storage backend 'locl': the "
            "store would not start; did you mean 'local'?\n");
}

TEST(StartNames, MustNotBeEmptyWhereOneIsNeeded) {
  EXPECT_EQ(
      warned("storage: {trace: {backend: \"\"}}\n"),
      "1:28 config/unknown-value storage.trace.backend: empty storage backend: the store would "
      "not start; supported values: local, s3, gcs, azure\n");
  EXPECT_EQ(warned("server: {tls_min_version: \"\"}\n"), "");
}

TEST(StartNames, OfBlockVersionsAreThoseThatTheVersionWrites) {
  EXPECT_EQ(warned("storage: {trace: {block: {version: vParquet2}}}\n", Version::v2_8), "");
  EXPECT_NE(warned("storage: {trace: {block: {version: vParquet2}}}\n", Version::v2_9), "");
  EXPECT_NE(warned("storage: {trace: {block: {version: vParquet4}}}\n", Version::v2_4), "");
  EXPECT_NE(warned("storage: {trace: {block: {version: parquet}}}\n"), "");
}

TEST(StartNames, OfCipherSuitesAreAListWithoutBlanks) {
  const std::string suites = "TLS_AES_128_GCM_SHA256,TLS_AES_256_GCM_SHA384";
  EXPECT_EQ(warned("server: {tls_cipher_suites: '" + suites + "'}\n"), "");
  EXPECT_NE(warned("server: {tls_cipher_suites: '" + suites + ", TLS_RSA_WITH_RC4_128_SHA'}\n"),
            "");
  EXPECT_NE(warned("server: {tls_cipher_suites: '" + suites + ",'}\n"), "");
}

TEST(StartNames, OfTheInternalServerCountIfItIsEnabled) {
  EXPECT_EQ(warned("internal_server: {tls_min_version: TLS12}\n"), "");
  EXPECT_NE(warned("internal_server: {enable: true, tls_min_version: TLS12}\n"), "");
}

TEST(StartNames, OfStoresCountWhereTheRingIsNotInMemory) {
  const std::string live_store = "live_store: {ring: {kvstore: {store: memberlst}}}\n";
  EXPECT_EQ(warned(live_store), "");
  EXPECT_NE(warned("target: live-store\n" + live_store), "");
}

TEST(StartNames, OfClientAuthenticationCountIfTheServerHasACertificate) {
  EXPECT_EQ(warned("server: {http_tls_config: {client_auth_type: all}}\n"), "");
  EXPECT_NE(
      warned("server: {http_tls_config: {client_auth_type: all, cert_file: a, key_file: b}}\n"),
      "");
}

TEST(StartNames, OfTargetsAreModules) {
  EXPECT_EQ(warned("target: distributor\ningest: {kafka: {topic: a}}\n"), "");
  EXPECT_EQ(warned("target: scalable-single-binary\n"
                   "querier: {frontend_worker: {frontend_address: a:1}}\n",
                   Version::v2_10),
            "");
  EXPECT_EQ(warned("target: distributer\n"),
            "1:9 config/unknown-value target: unknown target 'distributer': Tempo would not start; "
            "did you mean 'distributor'?\n");
}

TEST(StartNames, OfTargetsThatAreGoneNameTheirSuccessors) {
  EXPECT_EQ(warned("target: compactor\n"),
            "1:9 config/unknown-value target: unknown target 'compactor': Tempo would not start; "
            "removed in 3.0; run backend-scheduler and backend-worker instead\n");
}

// What processes with these targets say of a file that has none.
std::string warned_of(std::vector<std::string> targets, Version version) {
  ConfigSettings settings;
  settings.version = version;
  settings.targets = std::move(targets);
  std::string messages;
  for (const auto& found : judge_config("server: {}\n", settings).diagnostics)
    messages += found.message + "; " + found.hint + '\n';
  return messages;
}

TEST(StartNames, OfTheTargetsOfWorkloadsAreModulesToo) {
  EXPECT_EQ(warned_of({"compactor", "ingester"}, Version::v2_10), "");
  EXPECT_EQ(warned_of({"compactor", "backend-worker", "ingestr"}, Version::v3_0),
            "a workload would not start because its -target is unknown: 'compactor', 'ingestr'; "
            "'compactor': removed in 3.0; run backend-scheduler and backend-worker instead; "
            "'ingestr': supported values: all, distributor, querier, live-store, "
            "metrics-generator, backend-scheduler, backend-worker, query-frontend, "
            "block-builder\n");
}

TEST(StartNames, OfANewerReleaseAreWarnings) {
  ConfigSettings settings;
  settings.fit = Fit::later_minor;
  const auto judgement = judge_config("storage: {trace: {backend: swift}}\n", settings);
  ASSERT_EQ(judgement.diagnostics.size(), 1U);
  EXPECT_EQ(judgement.diagnostics.front().severity, Severity::warning);
}

}  // namespace
}  // namespace tempo_admission::tempo::start_names_test
