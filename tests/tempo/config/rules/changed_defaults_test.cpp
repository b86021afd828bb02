#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::tempo::changed_defaults_test {
namespace {

using testing::Contains;
using testing::IsEmpty;
using testing::Not;

// The fields whose default an upgrade to 3.0 changes.
std::vector<std::string> changed(const std::string& text,
                                 std::optional<Version> before = Version::v2_10) {
  ConfigSettings settings;
  settings.version = Version::v3_0;
  settings.upgraded_from = before;
  std::vector<std::string> paths;
  for (const auto& found : judge_config(text, settings).diagnostics)
    if (found.code == code::config_changed_default.code) paths.push_back(found.path);
  return paths;
}

constexpr auto rate = "overrides.defaults.ingestion.rate_limit_bytes";

TEST(ChangedDefaults, AreThoseThatTheFileDoesNotSet) {
  EXPECT_THAT(changed("server: {log_level: warn}\n"), Contains(rate));
  EXPECT_THAT(changed("overrides: {defaults: {ingestion: {rate_limit_bytes: 5}}}\n"),
              Not(Contains(rate)));
  EXPECT_THAT(changed("overrides: {ingestion_rate_limit_bytes: 5}\n"), Not(Contains(rate)));
}

TEST(ChangedDefaults, AreFoundInAFileThatTheNewVersionRefuses) {
  EXPECT_THAT(changed("ingester: {max_block_duration: 5m}\n"), Contains(rate));
}

TEST(ChangedDefaults, AreNotThoseOfLimitsBesideAFieldThatIsRefused) {
  EXPECT_THAT(changed("overrides: {defaults: {ingestion: {rate_limit_bytes: 5}, gone: 1}}\n"),
              Not(Contains(rate)));
  EXPECT_THAT(changed("overrides: {ingestion_rate_limit_bytes: 5, gone: 1}\n"),
              Not(Contains(rate)));
}

TEST(ChangedDefaults, OfNewBlocksMatterOnlyToThoseWhoHaveThem) {
  constexpr auto size = "live_store.max_block_bytes";
  EXPECT_THAT(changed("server: {log_level: warn}\n"), Not(Contains(size)));
  EXPECT_THAT(changed("live_store: {query_block_concurrency: 5}\n"), Contains(size));
}

TEST(ChangedDefaults, AreNotLookedForWithoutAnUpgrade) {
  EXPECT_THAT(changed("server: {log_level: warn}\n", std::nullopt), IsEmpty());
  EXPECT_THAT(changed("server: {log_level: warn}\n", Version::v3_0), IsEmpty());
}

}  // namespace
}  // namespace tempo_admission::tempo::changed_defaults_test
