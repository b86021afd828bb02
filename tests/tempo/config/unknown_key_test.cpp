#include "tempo/config/config_findings.hpp"

#include <gtest/gtest.h>

#include <string>

#include "tempo_admission/tempo/config.hpp"

namespace tempo_admission::tempo::unknown_key_test {
namespace {

// "message | hint", a line for each finding.
std::string words(std::string_view text, Version version = Version::v3_0) {
  ConfigSettings settings;
  settings.version = version;
  std::string all;
  for (const auto& d : judge_config(text, settings).diagnostics)
    all += d.message + " | " + d.hint + "\n";
  return all;
}

TEST(UnknownKey, OfAnOlderReleaseSaysWhatToDo) {
  EXPECT_EQ(words("compactor: {compaction: {block_retention: 336h}}\n"),
            "Tempo 3.0 has no field 'compactor' (removed in 3.0) | remove the block; write its "
            "'compaction' in 'backend_scheduler.provider.compaction' and in 'backend_worker'\n");
  EXPECT_EQ(words("storage: {trace: {wal: {v2_encoding: snappy}}}\n"),
            "Tempo 3.0 has no field 'v2_encoding' (removed in 3.0) | remove it; v2 blocks are no "
            "longer supported\n");
}

TEST(UnknownKey, OfANewerReleaseSaysSinceWhen) {
  EXPECT_EQ(words("memory: {}\n", Version::v2_9),
            "Tempo 2.9 has no field 'memory' (since 3.0) | remove it, or upgrade to 3.0 first\n");
}

// Versions with another default have a row of their own.
TEST(UnknownKey, SinceTheFirstVersionThatHasTheField) {
  EXPECT_EQ(
      words("query_frontend: {query_end_cutoff: 0s}\n", Version::v2_9),
      "Tempo 2.9 has no field 'query_end_cutoff' (since 2.10) | remove it, or upgrade to 2.10 "
      "first\n");
}

TEST(UnknownKey, ThatWasRenamedLongAgoHasItsNewName) {
  EXPECT_EQ(words("storage: {trace: {block: {row_group_size_bytes: 5}}}\n"),
            "Tempo 3.0 has no field 'row_group_size_bytes' (removed in 2.0) | it is called "
            "'parquet_row_group_size_bytes' now\n");
  EXPECT_EQ(words("search_enabled: true\n"),
            "Tempo 3.0 has no field 'search_enabled' (removed in 2.0) | remove it; it is always "
            "on\n");
  // The successor is gone, too.
  EXPECT_EQ(words("storage: {trace: {block: {encoding: zstd}}}\n"),
            "Tempo 3.0 has no field 'encoding' (removed in 2.0) | remove it\n");
}

TEST(UnknownKey, IsCorrectedToAFieldThatTakesTheValue) {
  EXPECT_EQ(words("server: {http_listen_prot: 3200}\n"),
            "unknown field 'http_listen_prot' in 'server' | did you mean 'http_listen_port'?\n");
}

TEST(UnknownKey, OfAnotherBlockIsSentThere) {
  EXPECT_EQ(
      words("blocklist_poll: 5m\n"),
      "unknown field 'blocklist_poll' at the top | move it to 'storage.trace.blocklist_poll'\n");
}

TEST(UnknownKey, InTheOverridesMayBeATenant) {
  const std::string file =
      " | write tenants in the file that overrides.per_tenant_override_config names; with a Helm "
      "chart, in the value per_tenant_overrides\n";
  EXPECT_EQ(words("overrides: {defaults: {}, team-a: {ingestion: {rate_limit_bytes: 5}}}\n"),
            "'team-a' looks like a tenant, but tempo.yaml holds only the default limits" + file);
  EXPECT_EQ(
      words("per_tenant_overrides: {team-a: {}}\n"),
      "'per_tenant_overrides' is a value of the Helm charts, not a field of tempo.yaml" + file);
}

TEST(UnknownKey, InTheOverridesMayBeALimitInTheWrongPlace) {
  EXPECT_EQ(words("overrides: {defaults: {}, ingestion: {rate_limit_bytes: 5}}\n"),
            "'ingestion' belongs in 'overrides.defaults' | move it into 'defaults'\n");
  EXPECT_EQ(words("overrides: {defaults: {}, max_bytes_per_trace: 5}\n"),
            "'max_bytes_per_trace' belongs to the legacy format, but the scoped format is used "
            "here | move it into 'defaults.global'\n");
}

TEST(UnknownKey, MayBeALimitOfTenants) {
  const std::string hint = " | it belongs to the limits of tenants: set 'overrides.defaults.";
  EXPECT_EQ(words("metrics_generator: {processors: [span-metrics]}\n"),
            "unknown field 'processors' in 'metrics_generator'" + hint +
                "metrics_generator.processors'\n");
  EXPECT_EQ(words("ingestion: {rate_limit_bytes: 5}\n"),
            "unknown field 'ingestion' at the top" + hint + "ingestion'\n");
  EXPECT_EQ(words("distributor: {max_bytes_per_trace: 5}\n", Version::v2_10),
            "unknown field 'max_bytes_per_trace' in 'distributor'" + hint +
                "global.max_bytes_per_trace', or in the legacy format "
                "'overrides.max_bytes_per_trace'\n");
}

// What is near to them may do the opposite, or count something else.
TEST(UnknownKey, InFlatLimitsHasNoNearestNameIfItIsAnOldLimit) {
  EXPECT_EQ(
      words("overrides: {max_bytes_per_trace: 5, max_search_bytes_per_trace: 0}\n", Version::v2_10),
      "Tempo 2.10 has no field 'max_search_bytes_per_trace' (removed in 2.1) | remove it; no "
      "field replaces it\n");
}

TEST(UnknownKey, InTheDefaultsIsExplainedAsInATenant) {
  EXPECT_EQ(
      words("overrides: {defaults: {ingestion: {max_bytes_per_trace: 5}}}\n"),
      "'max_bytes_per_trace' belongs in 'global', not in 'ingestion' | move it into 'global'; "
      "tempo-operator's ingestion.maxBytesPerTrace is known to write it here\n");
  EXPECT_EQ(words("overrides: {defaults: {ingestion_rate_limit_bytes: 5}}\n"),
            "'ingestion_rate_limit_bytes' is a field of the legacy format, but the scoped one is "
            "used here | move it into "
            "'ingestion' as 'rate_limit_bytes'\n");
}

}  // namespace
}  // namespace tempo_admission::tempo::unknown_key_test
