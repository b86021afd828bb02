// Values that Tempo loads and panics on: each bound from both sides, in every version.
#include <gtest/gtest.h>

#include <string>

#include "table.hpp"
#include "tempo/judged.hpp"

namespace tempo_admission::tempo {
namespace {

struct Value {
  const char* scoped;
  const char* legacy;  // the same in the legacy format
};

using FatalValue = TableTest<Value>;
using SurvivedValue = TableTest<Value>;

OverridesSettings with_legacy(Version version) {
  auto settings = on(version);
  settings.legacy_overrides = true;
  return settings;
}

std::string flat(const std::string& field) {
  return "overrides:\n  t:\n    ingestion_rate_limit_bytes: 1000\n    ingestion_burst_size_bytes: "
         "1000\n"
         "    " +
         field + "\n";
}

void expect_fatal(const std::string& text, const OverridesSettings& settings) {
  const auto judgement = judge_overrides(text, settings);
  EXPECT_EQ(judgement.tempo_accepts, true) << text;
  EXPECT_EQ(judgement.tempo_runs, false) << text;
  const auto what = finding(text, "overrides/fatal-value", settings);
  EXPECT_EQ(what.severity, Severity::error) << text;
  EXPECT_EQ(what.tempo_fatal, Fatal::later) << text;
  EXPECT_FALSE(what.tempo_rejects) << text;
}

TEST_EACH_ROW(FatalValue, IsAnErrorThoughTempoLoadsIt) {
  for (const auto version : known_versions) {
    expect_fatal(tenant_with(GetParam().scoped), on(version));
    expect_fatal(flat(GetParam().legacy), with_legacy(version));
  }
}

TEST_EACH_ROW(FatalValue, IsReportedOnce) {
  EXPECT_EQ(judge_overrides(tenant_with(GetParam().scoped), {}).diagnostics.size(), 1U)
      << findings(tenant_with(GetParam().scoped));
}

TEST_EACH_ROW(SurvivedValue, IsNoError) {
  for (const auto version : known_versions) {
    const auto text = tenant_with(GetParam().scoped);
    EXPECT_EQ(judge_overrides(text, on(version)).tempo_runs, true) << findings(text, on(version));
    EXPECT_EQ(judge_overrides(flat(GetParam().legacy), with_legacy(version)).tempo_runs, true);
  }
}

ROWS(Values, FatalValue,
     {Value{"metrics_generator: {collection_interval: -1s}",
            "metrics_generator_collection_interval: -1s"},
      Value{"metrics_generator: {collection_interval: -1ns}",
            "metrics_generator_collection_interval: -1ns"},
      Value{"metrics_generator: {collection_interval: -1}",
            "metrics_generator_collection_interval: -1"},
      Value{"metrics_generator: {forwarder: {queue_size: -1}}",
            "metrics_generator_forwarder_queue_size: -1"},
      Value{"metrics_generator: {forwarder: {queue_size: 9000000000000000000}}",
            "metrics_generator_forwarder_queue_size: 9000000000000000000"},
      Value{"metrics_generator: {forwarder: {queue_size: 9e18}}",
            "metrics_generator_forwarder_queue_size: 9e18"},
      Value{"metrics_generator: {forwarder: {queue_size: 35184372088819}}",
            "metrics_generator_forwarder_queue_size: 35184372088819"},
      Value{"metrics_generator: {forwarder: {queue_size: 1073741824}}",
            "metrics_generator_forwarder_queue_size: 1073741824"},
      Value{"metrics_generator: {forwarder: {queue_size: 1e11}}",
            "metrics_generator_forwarder_queue_size: 1e11"},
      Value{"metrics_generator: {forwarder: {workers: 4194304}}",
            "metrics_generator_forwarder_workers: 4194304"},
      Value{"metrics_generator: {forwarder: {workers: 2147483648}}",
            "metrics_generator_forwarder_workers: 2147483648"},
      Value{"compaction: {compaction_window: 1ms}", "compaction_window: 1ms"},
      Value{"compaction: {compaction_window: 999ms}", "compaction_window: 999ms"}});

ROWS(Values, SurvivedValue,
     {Value{"metrics_generator: {collection_interval: 0s}",
            "metrics_generator_collection_interval: 0s"},
      Value{"metrics_generator: {collection_interval: 15s}",
            "metrics_generator_collection_interval: 15s"},
      Value{"metrics_generator: {forwarder: {queue_size: 0}}",
            "metrics_generator_forwarder_queue_size: 0"},
      Value{"metrics_generator: {forwarder: {queue_size: 1073741823}}",
            "metrics_generator_forwarder_queue_size: 1073741823"},
      Value{"metrics_generator: {forwarder: {workers: -1}}",
            "metrics_generator_forwarder_workers: -1"},
      Value{"metrics_generator: {forwarder: {workers: 4194303}}",
            "metrics_generator_forwarder_workers: 4194303"},
      Value{"compaction: {compaction_window: 0s}", "compaction_window: 0s"},
      Value{"compaction: {compaction_window: 1s}", "compaction_window: 1s"},
      Value{"compaction: {compaction_window: 1h}", "compaction_window: 1h"}});

std::string with_label(const std::string& name, const std::string& mode) {
  return tenant_with("metrics_generator: {generate_native_histograms: " + mode +
                     ", trace_id_label_name: " + name + "}");
}

TEST(FatalValues, AreTraceIdLabelsThatNativeHistogramsCannotTake) {
  for (const auto& name : {std::string("__trace"), std::string(97, 'a')}) {
    for (const auto version : {Version::v2_6, Version::v2_9, Version::v2_10, Version::v3_0})
      expect_fatal(with_label(name, "both"), on(version));
    expect_fatal(with_label(name, "native"), on(Version::v2_9));
    expect_fatal(with_label(name, "native"), on(Version::v2_10));
  }
  for (const auto& name : {std::string("traceID"), std::string(96, 'a')})
    EXPECT_EQ(judge_overrides(with_label(name, "both"), {}).tempo_runs, true) << name;
  for (const auto* mode : {"classic", "native"})
    EXPECT_EQ(judge_overrides(with_label("__trace", mode), {}).tempo_runs, true) << mode;
}

std::string with_buckets(const std::string& buckets, const std::string& mode,
                         const std::string& processor = "span_metrics") {
  return tenant_with("metrics_generator: {generate_native_histograms: " + mode + ", processor: {" +
                     processor + ": {histogram_buckets: " + buckets + "}}}");
}

// 2.10 and later refuse the file.
TEST(FatalValues, AreBucketsOutOfOrderThatTempo2Dot9GivesToNativeHistograms) {
  const auto tempo_2_9 = on(Version::v2_9);
  for (const auto* buckets :
       {"[2, 1]", "[1, 1]", "[0.1, ~]", "[.inf, 1]", "[1, -.inf]", "[1, 2, 2]"})
    for (const auto* processor : {"span_metrics", "service_graphs"})
      expect_fatal(with_buckets(buckets, "both", processor), tempo_2_9);
  for (const auto* buckets : {"[]", "[3]", "[-1, 0.5, 1e3, .inf]", "[1, .nan, 1]"})
    EXPECT_EQ(judge_overrides(with_buckets(buckets, "both"), tempo_2_9).tempo_runs, true)
        << buckets;
  for (const auto* mode : {"classic", "native"})
    EXPECT_EQ(judge_overrides(with_buckets("[2, 1]", mode), tempo_2_9).tempo_runs, true) << mode;
  EXPECT_EQ(judge_overrides(with_buckets("[2, 1]", "both"), on(Version::v2_10)).tempo_accepts,
            false);
}

TEST(FatalValues, HaveThePathOfTheFormatThatTheFileIsWrittenIn) {
  EXPECT_EQ(finding(with_label("__a", "both"), "overrides/fatal-value").path,
            "t.metrics_generator.trace_id_label_name");
  const auto text = flat(
      "metrics_generator_generate_native_histograms: both\n"
      "    metrics_generator_trace_id_label_name: __a");
  EXPECT_EQ(finding(text, "overrides/fatal-value", with_legacy(Version::v2_10)).path,
            "t.metrics_generator_trace_id_label_name");
}

TEST(FatalValues, AreSeenThroughAMergeKey) {
  const std::string text =
      "overrides:\n  a: &a {ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}, "
      "metrics_generator: {collection_interval: -1s}}\n  b: {<<: *a}\n";
  EXPECT_EQ(judge_overrides(text, {}).tempo_runs, false);
}

TEST(FatalValues, AreNotSeenInAValueThatAMergeKeyDoesNotReach) {
  const std::string text =
      "overrides:\n  b:\n    <<: {metrics_generator: {collection_interval: -1s}}\n"
      "    ingestion: {rate_limit_bytes: 1000, burst_size_bytes: 1000}\n"
      "    metrics_generator: {collection_interval: 15s}\n";
  EXPECT_EQ(judge_overrides(text, {}).tempo_runs, true) << findings(text);
}

TEST(FatalValues, AnEmptyTenantIsFatalWhileTempoLoadsTheFile) {
  const auto what = finding("overrides:\n  t:\n", "overrides/null-tenant");
  EXPECT_TRUE(what.tempo_rejects);
  EXPECT_EQ(what.tempo_fatal, Fatal::load);
}

TEST(FatalValues, WhatTempoRefusesDoesNotRunAndIsNotFatal) {
  const std::string text = tenant_with("ingestio: {}");
  EXPECT_EQ(judge_overrides(text, {}).tempo_runs, false);
  EXPECT_EQ(finding(text, "overrides/unknown-field").tempo_fatal, Fatal::never);
}

TEST(FatalValues, AreNeverMetInAFileThatDoesNotLoad) {
  const std::string text =
      tenant_with("metrics_generator: {collection_interval: -1s, collection_interval: 15s}");
  const auto judgement = judge_overrides(text, {});
  EXPECT_EQ(judgement.tempo_accepts, false);
  for (const auto& what : judgement.diagnostics) EXPECT_EQ(what.tempo_fatal, Fatal::never);
  EXPECT_EQ(finding(text, "overrides/fatal-value").severity, Severity::error);
  // An empty tenant ends the process that loads the file, whatever else is in it.
  const auto null = judge_overrides(text + "  u:\n", {});
  EXPECT_EQ(finding(text + "  u:\n", "overrides/null-tenant").tempo_fatal, Fatal::load);
  for (const auto& what : null.diagnostics) EXPECT_NE(what.tempo_fatal, Fatal::later);
}

// Tempo guards against each of these values. Check that a new release still has the guards:
// - local_blocks.* and max_attribute_bytes replace the default only above 0, in copyWithOverrides()
//   of modules/generator/config.go and getMaxAttributeBytes() of the distributor.
// - artificial_delay of 0 or less is no delay, in modules/distributor/artificial_delay.go.
// - collection_interval above 0 only sets the pace, in modules/generator/registry/job.go.
// - ingestion_time_range_slack is only compared, in updateProcessors() of the generator, and so are
//   the limits on rates, traces, bytes, series and cardinality.
// - A bucket factor of NaN or infinity gives a valid schema, in pickSchema() of Prometheus' client.
// - ring_size and tenant_shard_size out of range mean the whole ring, in dskit's ShuffleShard().
TEST(FatalValues, AreNotThoseThatTempoGuardsAgainst) {
  for (const auto* field : {"metrics_generator: {ring_size: -1}",
                            "metrics_generator: {native_histogram_bucket_factor: .nan}",
                            "metrics_generator: {native_histogram_min_reset_duration: -1s}",
                            "metrics_generator: {ingestion_time_range_slack: -1s}",
                            "metrics_generator: {collection_interval: 1ns}"})
    EXPECT_EQ(judge_overrides(tenant_with(field), on(Version::v3_0)).tempo_runs, true) << field;
  for (const auto* field :
       {"max_attribute_bytes: -1", "artificial_delay: -1s", "artificial_delay: 2562047h"})
    EXPECT_EQ(judge_overrides("overrides: {t: {ingestion: {" + std::string(field) + "}}}\n", {})
                  .tempo_runs,
              true)
        << field;
  for (const auto* field : {"flush_check_period", "trace_idle_period", "complete_block_timeout"})
    EXPECT_EQ(judge_overrides(tenant_with("metrics_generator: {processor: {local_blocks: {" +
                                          std::string(field) + ": -1s}}}"),
                              on(Version::v2_10))
                  .tempo_runs,
              true)
        << field;
}

TEST(FatalValues, AreUnknownInAFileThatWasNotReadToTheEnd) {
  OverridesSettings settings;
  settings.yaml.max_bytes = 10;
  EXPECT_EQ(judge_overrides(tenant_with(""), settings).tempo_runs, std::nullopt);
}

}  // namespace
}  // namespace tempo_admission::tempo
