#include <gtest/gtest.h>

#include <string>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::start_numbers_test {
namespace {

TEST(StartNumbers, SayTheBoundTheModuleAndTheDefault) {
  EXPECT_EQ(warned("query_frontend: {max_batch_size: -1}\n"),
            "1:34 config/out-of-range query_frontend.max_batch_size: 'max_batch_size' must be "
            "above 0, found -1: the "
            "query-frontend would not start; write 7, the default, or remove the line\n");
}

TEST(StartNumbers, OfTickersPanic) {
  EXPECT_EQ(warned("backend_scheduler: {backend_flush_interval: -1s}\n"),
            "1:45 config/interval backend_scheduler.backend_flush_interval: "
            "'backend_flush_interval' must be above 0s, found "
            "-1s: the backend-scheduler would panic at startup; write 1m, the default, or remove "
            "the line\n");
}

TEST(StartNumbers, MayTurnSomeTickersOff) {
  EXPECT_EQ(warned("live_store: {ring: {heartbeat_period: 0s}}\n"), "");
  EXPECT_NE(warned("live_store: {ring: {heartbeat_period: -1ns}}\n"), "");
}

TEST(StartNumbers, AreJudgedWhereTheModuleRuns) {
  const std::string scheduler = "backend_scheduler: {maintenance_interval: 0s}\n";
  EXPECT_NE(warned(scheduler), "");
  EXPECT_EQ(warned(scheduler, Version::v2_10), "");
  EXPECT_NE(warned("target: backend-scheduler\n" + scheduler, Version::v2_10), "");
  EXPECT_EQ(
      warned("target: querier\nquerier: {frontend_worker: {frontend_address: a:1}}\n" + scheduler),
      "");
}

TEST(StartNumbers, OfTheGeneratorNeedItsDirectory) {
  EXPECT_EQ(warned("metrics_generator: {ingest_concurrency: 0}\n"), "");
  EXPECT_NE(warned("metrics_generator: {ingest_concurrency: 0, storage: {path: /wal}}\n"), "");
}

TEST(StartNumbers, OfTheOverridesFileNeedTheFile) {
  EXPECT_EQ(warned("overrides: {per_tenant_override_period: 0s}\n"), "");
  EXPECT_NE(warned("overrides: {per_tenant_override_period: 0s, per_tenant_override_config: /f}\n"),
            "");
  const auto flat = warned(
      "overrides: {ingestion_rate_limit_bytes: 1, per_tenant_override_period: 0s, "
      "per_tenant_override_config: /f}\n",
      Version::v2_9);
  EXPECT_NE(flat.find("config/interval overrides.per_tenant_override_period: "), std::string::npos)
      << flat;
}

TEST(StartNumbers, AreAlsoFractions) {
  EXPECT_EQ(warned("storage: {trace: {block: {bloom_filter_false_positive: 0.5}}}\n"), "");
  EXPECT_NE(warned("storage: {trace: {block: {bloom_filter_false_positive: -0.5}}}\n"), "");
}

TEST(StartNumbers, HaveBoundsOnBothSides) {
  EXPECT_EQ(warned("query_frontend: {trace_by_id: {concurrent_shards: 1, query_shards: 2}}\n"), "");
  EXPECT_NE(warned("query_frontend: {trace_by_id: {concurrent_shards: 1, query_shards: 1}}\n"), "");
  EXPECT_EQ(warned("query_frontend: {trace_by_id: {query_shards: 100000}}\n"), "");
  EXPECT_NE(warned("query_frontend: {trace_by_id: {query_shards: 100001}}\n"), "");
}

TEST(StartNumbers, ThatNameAnEnvironmentVariableAreNotJudged) {
  EXPECT_EQ(warned("server: {http_listen_network: \"${NETWORK}\"}\n"), "");
}

}  // namespace
}  // namespace tempo_admission::tempo::start_numbers_test
