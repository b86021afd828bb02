#include "tempo/config/decoded_config.hpp"

#include <gtest/gtest.h>

#include "tempo/config/read_config.hpp"

namespace tempo_admission::tempo::decoded_config_test {
namespace {

TEST(DecodedConfig, ReadsTheOverridesInTheScopedForm) {
  const ReadConfig read("overrides: {defaults: {ingestion: {rate_limit_bytes: 5}}}\n");
  EXPECT_EQ(read.fault_paths(), "");
  EXPECT_FALSE(read.values.has_legacy_overrides());
}

TEST(DecodedConfig, ReadsTheOverridesInTheFlatFormIfTheScopedOneFails) {
  const ReadConfig read(
      "overrides: {ingestion_rate_limit_bytes: 5, per_tenant_override_config: /x}\n");
  EXPECT_EQ(read.fault_paths(), "");
  EXPECT_TRUE(read.values.has_legacy_overrides());
}

TEST(DecodedConfig, RefusesAMixtureOfBothFormsForTheNearerOne) {
  const ReadConfig read("overrides: {max_traces_per_user: 5, defaults: {ingestion: {a: 5}}}\n");
  EXPECT_EQ(read.fault_paths(), "overrides.max_traces_per_user\noverrides.defaults.ingestion.a\n");
}

// A wrong value or a slip in a name does not make a flat block a scoped one.
TEST(DecodedConfig, TakesTheFormThatHasTheKeysWhateverTheirValues) {
  for (const auto* text :
       {"overrides: {max_traces_per_user: many}\n", "overrides: {max_traces_per_usr: 5}\n"})
    EXPECT_TRUE(ReadConfig(text).values.has_legacy_overrides()) << text;
  for (const auto* text : {"overrides: {default: {}}\n", "overrides: {defaults: many}\n"})
    EXPECT_FALSE(ReadConfig(text).values.has_legacy_overrides()) << text;
}

TEST(DecodedConfig, RefusesExtensionsOfLimits) {
  const ReadConfig read("overrides: {defaults: {lbac: {a: b}}}\n");
  EXPECT_EQ(read.fault_paths(), "overrides.defaults.lbac\n");
}

TEST(DecodedConfig, ForgetsExtensionsBeforeAMerge) {
  const ReadConfig read("overrides: {defaults: {lbac: {a: b}, <<: {ingestion: {}}}}\n");
  EXPECT_EQ(read.fault_paths(), "");
}

TEST(DecodedConfig, AsksTypesThatReadThemselves) {
  EXPECT_EQ(ReadConfig("server: {log_level: loud}\n").fault_paths(), "server.log_level\n");
  EXPECT_EQ(ReadConfig("server: {log_level: warn}\n").fault_paths(), "");
}

TEST(DecodedConfig, GivesUpOnATagThatDoesNotFitBeforeTheTypeIsAsked) {
  EXPECT_EQ(ReadConfig("storage: {trace: {s3: {secret_key: !!int x}}}\n").fault_paths(),
            "storage.trace.s3.secret_key\n");
}

// The flat form is decoded over what the scoped one has left, and a map takes no key twice.
TEST(DecodedConfig, RefusesMapsBesideLimitsInTheFlatForm) {
  const std::string client = "user_configurable_overrides: {client: {s3: {tags: {a: b}}}}";
  EXPECT_EQ(ReadConfig("overrides: {" + client + "}\n").fault_paths(), "");
  EXPECT_NE(ReadConfig("overrides: {max_traces_per_user: 5, " + client + "}\n").fault_paths(), "");
}

TEST(DecodedConfig, LetsNullPassATypeThatReadsItself) {
  EXPECT_EQ(ReadConfig("server: {log_level: ~}\n").fault_paths(), "");
}

TEST(DecodedConfig, RefusesTheQuotedNullOfATypeThatReadsItself) {
  EXPECT_EQ(ReadConfig("storage: {trace: {s3: {secret_key: 'null'}}}\n").fault_paths(),
            "storage.trace.s3.secret_key\n");
}

TEST(DecodedConfig, ChecksABlockOnceItsFieldsAreRead) {
  EXPECT_EQ(ReadConfig("metrics_generator: {storage: {remote_write: [{name: a}]}}\n").fault_paths(),
            "metrics_generator.storage.remote_write[0]\n");
  EXPECT_EQ(
      ReadConfig("metrics_generator: {storage: {remote_write: [{name: []}]}}\n").fault_paths(),
      "metrics_generator.storage.remote_write[0].name\n");
}

TEST(DecodedConfig, ChecksNoBlockThatIsNull) {
  EXPECT_EQ(ReadConfig("metrics_generator: {storage: {remote_write: [~]}}\n").fault_paths(), "");
}

TEST(DecodedConfig, DoesNotFollowAMergeKeyIntoItself) {
  const ReadConfig read(
      "metrics_generator: {processor: {span_metrics: {subprocessors: &a {<<: [*a, *a]}}}}");
  EXPECT_EQ(read.faults.at(0).kind, Fault::Kind::cycle);
}

std::string with_wrong_items(int count) {
  std::string text = "overrides: {defaults: {forwarders: [";
  for (int i = 0; i < count; ++i) text += "[],";
  return text + "]}}";
}

TEST(DecodedConfig, KeepsEveryFault) {
  EXPECT_EQ(ReadConfig(with_wrong_items(1500)).faults.size(), 1500U);
}

TEST(DecodedConfig, EndsBeforeItsFaultsFillTheMemory) {
  EXPECT_LT(ReadConfig(with_wrong_items(20'000)).faults.size(), 10'000U);
}

TEST(DecodedConfig, KeepsALimitedNumberOfOpenPlaces) {
  const auto document = yaml::read_as_go_v2("{}");
  Effort effort(1000);
  ConfigSettings settings;
  settings.yaml.effort = &effort;
  const auto open =
      decode_config(document.root(), std::vector(1500, document.root()), settings).open;
  EXPECT_EQ(open.size(), DecodedConfig::max_open + 1);
}

}  // namespace
}  // namespace tempo_admission::tempo::decoded_config_test
