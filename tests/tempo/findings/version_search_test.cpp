// Whatever the search leaves unread, its answer is that of the real loaders.
#include "tempo/findings/version_search.hpp"
#include <cstddef>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "draws.hpp"
#include "tempo/recorded.hpp"
#include "tempo_admission/tempo/config.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/settings.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo::version_search_test {
namespace {

const std::vector<Version> all_older(known_versions.begin(), known_versions.end() - 1);

VersionSet recorded_loaders(const nlohmann::json& recorded) {
  VersionSet loading;
  for (const Version version : known_versions)
    if (counts_as_loaded(recorded, version)) loading = loading | VersionSet::of(version);
  return loading;
}

// `judge` takes a text, a version and the older ones that may run.
void expect_no_shortcut_shows(const std::string& file, const auto& judge) {
  std::size_t disputed = 0;
  for (const auto& recorded : recorded_lines(file)) {
    const auto loading = recorded_loaders(recorded);
    const auto text = file_of(recorded);
    if (loading.empty() || is_too_slow_by_day(text)) continue;
    disputed += loading == VersionSet::all() ? 0 : 1;
    const FileResult result = judge(text, known_versions.back(), all_older);
    EXPECT_EQ(list_of(result.loaded_by), list_of(loading)) << recorded.at("name");
    const bool runs = std::any_of(known_versions.rbegin(), known_versions.rend(), [&](Version one) {
      return loading.contains(one) && judge(text, one, {}).tempo_runs == true;
    });
    EXPECT_EQ(result.tempo_runs != false, runs) << recorded.at("name");
  }
  EXPECT_GT(disputed, 100U);
}

TEST(VersionSearch, FindsEachTempoThatLoadsARecordedOverridesFile) {
  expect_no_shortcut_shows("cases.jsonl.gz", [](const std::string& text, Version version,
                                                const std::vector<Version>& others) {
    return judge_overrides_of_any(text, {{.version = version, .extensions = {}, .yaml = {}}},
                                  others);
  });
}

TEST(VersionSearch, FindsEachTempoThatLoadsARecordedConfiguration) {
  expect_no_shortcut_shows("config_cases.jsonl.gz", [](const std::string& text, Version version,
                                                       const std::vector<Version>& others) {
    return judge_config_of_any(text, {{.version = version, .extensions = {}, .yaml = {}}}, others);
  });
}

// The readings that follow that of the newest version.
std::string readings_for(const std::string& tenant) {
  const std::string text = "overrides: {a: " + tenant + "}";
  OverridesSettings settings;
  settings.version = known_versions.back();
  auto newest = judge_overrides(text, settings);
  std::string readings;
  FileResult older;
  search_versions(settings.version, all_older, newest, [&](Version version, Depth) -> FileResult& {
    settings.version = version;
    readings += exact_name(version) + ' ';
    return older = judge_overrides(text, settings);
  });
  return readings;
}

TEST(VersionSearch, ReadsAFileOnceForVersionsThatCannotDifferOnIt) {
  EXPECT_EQ(readings_for("{ingestion: {rate_limit_bytes: 1}}"), "");
  EXPECT_EQ(readings_for("{ingestion: {max_attribute_bytes: 1, tenant_shard_size: 3}}"), "");
  EXPECT_EQ(readings_for("{metrics_generator: {processors: [host-info, local-blocks]}}"), "2.10 ");
  EXPECT_EQ(readings_for("{ingestion_rate_limit_bytes: 1}"), "2.10 ");
  EXPECT_EQ(readings_for("{ingestion: {rate_limit_byte: 1}}"), "");
}

}  // namespace
}  // namespace tempo_admission::tempo::version_search_test
