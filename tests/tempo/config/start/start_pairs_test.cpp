#include <gtest/gtest.h>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::start_pairs_test {
namespace {

TEST(StartPairs, CompareTheWindowsOfQueries) {
  EXPECT_EQ(warned("query_frontend: {search: {query_backend_after: 30s}}\n"), "");
  EXPECT_EQ(
      warned("query_frontend: {search: {query_backend_after: 29s}}\n"),
      "1:48 config/contradiction query_frontend.search.query_backend_after: "
      "'query_end_cutoff' (30s) is above 'query_backend_after' (29s): the query-frontend would "
      "not start; write 30s or more\n");
  EXPECT_EQ(
      warned("query_frontend: {query_end_cutoff: 16m}\n"),
      "1:36 config/contradiction query_frontend.query_end_cutoff: 'query_end_cutoff' (16m) is "
      "above 'query_backend_after' (15m): the query-frontend would not start; write 15m or "
      "less\n");
}

TEST(StartPairs, CompareWhatIngestersHoldBefore30) {
  EXPECT_EQ(warned("query_frontend: {search: {query_ingesters_until: 15m}}\n", Version::v2_10), "");
  EXPECT_EQ(
      warned("query_frontend: {search: {query_ingesters_until: 10m}}\n", Version::v2_9),
      "1:50 config/contradiction query_frontend.search.query_ingesters_until: "
      "'query_backend_after' (15m) is above 'query_ingesters_until' (10m): the query-frontend "
      "would not start; write 15m or more\n");
}

TEST(StartPairs, WantAHeaderWithARegexOfSourceAddresses) {
  EXPECT_NE(warned("server: {log_source_ips_header: X-Real-IP}\n"), "");
  EXPECT_NE(warned("server: {log_source_ips_regex: (.*)}\n"), "");
  EXPECT_EQ(warned("server: {log_source_ips_header: X-Real-IP, log_source_ips_regex: (.*)}\n"), "");
  EXPECT_NE(warned("server: {log_source_ips_header: X-Real-IP, log_source_ips_regex: '(.*'}\n"),
            "");
  EXPECT_EQ(warned("internal_server: {log_source_ips_header: X-Real-IP}\n"), "");
}

TEST(StartPairs, WantTwoPorts) {
  EXPECT_EQ(warned("server: {http_listen_port: 9095}\n"),
            "1:28 config/contradiction server.http_listen_port: HTTP and gRPC share port 9095: the "
            "server would not start; write another port, such as 3200\n");
  EXPECT_EQ(warned("server: {http_listen_port: 0, grpc_listen_port: 0}\n"), "");
  EXPECT_EQ(warned("server: {http_listen_port: 9095, http_listen_address: 127.0.0.1}\n"), "");
}

TEST(StartPairs, WantDirectories) {
  EXPECT_EQ(warned("storage: {trace: {wal: {path: \"\"}}}\n"),
            "1:31 config/empty-value storage.trace.wal.path: empty directory: the store would not "
            "start; write /var/tempo/wal, the default, or remove the line\n");
  EXPECT_EQ(warned("storage: {trace: {backend: s3, local: {path: \"\"}}}\n"), "");
  EXPECT_NE(warned("storage: {trace: {backend: local, local: {path: \"\"}}}\n"), "");
}

// What a process with this target says, with nothing but the file's own `target: all`.
std::string missing_for(const std::string& target, std::string_view text,
                        Version version = Version::v3_0) {
  ConfigSettings settings;
  settings.version = version;
  settings.targets = {target};
  std::string lines;
  for (const auto& d : judge_config(text, settings).diagnostics)
    lines += std::to_string(d.position.line) + ":" + std::to_string(d.position.column) + " " +
             d.message + "\n";
  return lines;
}

TEST(StartPairs, WantTheAddressOfTheFrontendInAQuerierOfItsOwn) {
  constexpr std::string_view message =
      "'querier.frontend_worker.frontend_address' is not set: the querier would not start\n";
  EXPECT_EQ(missing_for("querier", "querier:\n  frontend_worker: {parallelism: 2}\n"),
            "2:20 " + std::string(message));
  EXPECT_EQ(missing_for("scalable-single-binary", "server: {}\n", Version::v2_10),
            "1:1 " + std::string(message));
  EXPECT_EQ(missing_for("querier", "querier: {frontend_worker: {frontend_address: a:9095}}\n"), "");
  EXPECT_EQ(missing_for("all", "server: {}\n"), "");
  EXPECT_EQ(missing_for("live-store", "server: {}\n"), "");
}

TEST(StartPairs, WantADirectoryInAGeneratorOfItsOwn) {
  EXPECT_EQ(missing_for("metrics-generator", "metrics_generator: {}\n"),
            "1:20 'metrics_generator.storage.path' is not set: the metrics-generator would not "
            "start\n");
  EXPECT_EQ(missing_for("metrics-generator",
                        "metrics_generator: {storage: {path: /wal}}\noverrides: "
                        "{per_tenant_override_config: /o}\n"),
            "");
  EXPECT_EQ(missing_for("all", "metrics_generator: {}\n"), "");
}

TEST(StartPairs, WantATopicInADistributorOfItsOwnSince3) {
  EXPECT_EQ(missing_for("distributor", "ingest: {kafka: {address: kafka:9092}}\n"),
            "1:17 'ingest.kafka.topic' is not set: the distributor would not start\n");
  EXPECT_EQ(missing_for("distributor", "ingest: {kafka: {topic: traces}}\n"), "");
  EXPECT_EQ(missing_for("distributor", "server: {}\n", Version::v2_10), "");
}

TEST(StartPairs, WantTheWholeLoginOfKafkaInADistributorOfItsOwnSince3) {
  const auto kafka = [](const std::string& fields) {
    return "ingest: {kafka: {topic: traces, " + fields + "}}\n";
  };
  EXPECT_EQ(
      missing_for("distributor", kafka("sasl_username: tempo")),
      "1:48 'sasl_username' and 'sasl_password' must be set together: the distributor would not "
      "start\n");
  EXPECT_EQ(missing_for("distributor", kafka("sasl_username: tempo, sasl_password: a")), "");
  EXPECT_EQ(missing_for("live-store", kafka("sasl_username: tempo")), "");
  EXPECT_EQ(missing_for("distributor", kafka("max_consumer_lag_at_startup: 1s")),
            "1:62 'max_consumer_lag_at_startup' (1s) does not fit 'target_consumer_lag_at_startup' "
            "(2s): the distributor would not start\n");
  EXPECT_NE(missing_for("distributor", kafka("max_consumer_lag_at_startup: 0s")), "");
  EXPECT_EQ(missing_for("distributor", kafka("max_consumer_lag_at_startup: 0s, "
                                             "target_consumer_lag_at_startup: 0s")),
            "");
}

}  // namespace
}  // namespace tempo_admission::tempo::start_pairs_test
