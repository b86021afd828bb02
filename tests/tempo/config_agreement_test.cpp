// Would Tempo load this tempo.yaml, and where is what it refuses? Compares our answers with those
// of the real loaders for thousands of files: the newest patch of each minor, and the first patch
// where that has other fields.
#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "draws.hpp"
#include "table.hpp"
#include "tempo/recorded.hpp"
#include "tempo_admission/tempo/config.hpp"

namespace tempo_admission::tempo::config_agreement_test {
namespace {

constexpr std::size_t shown_differences = 20;
constexpr std::size_t shown_bytes = 2000;

std::string lines_of(const Diagnostics& diagnostics) {
  std::string lines;
  for (const auto& d : diagnostics)
    lines += std::to_string(d.position.line) + ":" + std::to_string(d.position.column) + " " +
             d.code + " " + d.path + ": " + d.message + "\n";
  return lines;
}

using ConfigVerdicts = TableTest<Version>;

TEST_EACH_ROW(ConfigVerdicts, AreTempos) {
  ConfigSettings settings;
  settings.version = GetParam();
  std::size_t differences = 0;
  const auto& cases = recorded_lines("config_cases.jsonl.gz");
  Sample sample(static_cast<std::size_t>(GetParam()));
  for (const auto& recorded : cases) {
    const auto text = file_of(recorded);
    const bool is_skipped =
        is_too_slow_by_day(text) ? GetParam() != known_versions.back() : sample.skips_next();
    if (is_skipped) continue;

    const std::string verdict = verdict_of(recorded, GetParam());
    const auto judgement = judge_config(text, settings);
    if (judgement.tempo_accepts == counts_as_loaded(recorded, GetParam())) continue;
    if (++differences <= shown_differences)
      ADD_FAILURE() << recorded.at("name") << "\n"
                    << text.substr(0, shown_bytes) << "\nTempo: " << verdict << "\nours:\n"
                    << lines_of(judgement.diagnostics);
  }
  EXPECT_EQ(differences, 0U) << "of " << cases.size();
}

TEST(ConfigAgreement, AFileIsRejectedExactlyWhereSomeFaultSaysSo) {
  ConfigSettings settings;
  settings.max_diagnostics = 3;
  for (const auto& recorded : recorded_lines("config_cases.jsonl.gz")) {
    const auto text = file_of(recorded);
    const auto judgement = judge_config(text, settings);
    const bool has_reason = std::any_of(
        judgement.diagnostics.begin(), judgement.diagnostics.end(),
        [](const Diagnostic& d) { return d.tempo_rejects || d.code == "config/not-open-source"; });
    ASSERT_EQ(judgement.tempo_accepts == false, has_reason) << recorded.at("name");
  }
}

std::string name_of(const testing::TestParamInfo<Version>& instance) {
  auto name = exact_name(instance.param);
  std::replace(name.begin(), name.end(), '.', '_');
  return name;
}

ROWS(Every, ConfigVerdicts, known_versions, name_of);
ROWS(FirstPatch, ConfigVerdicts, {Version::v2_8_0, Version::v2_9_0, Version::v2_10_0}, name_of);

using PlantedInConfig = TableTest<std::string>;

TEST_EACH_ROW(PlantedInConfig, IsTheOnlyErrorAndFoundAtItsLineAndColumn) {
  std::size_t planted = 0;
  for (const auto& recorded : recorded_lines("config_positions.jsonl.gz")) {
    if (recorded.at("fault") != GetParam()) continue;
    ++planted;
    ConfigSettings settings;
    settings.version = parse_version(recorded.at("version").get<std::string>())->version;
    const auto judgement = judge_config(file_of(recorded), settings);
    ASSERT_EQ(judgement.diagnostics.size(), 1U) << recorded.at("name") << "\n"
                                                << lines_of(judgement.diagnostics);
    const auto& found = judgement.diagnostics.front();
    EXPECT_EQ(found.code, "config/" + GetParam()) << recorded.at("name") << found.message;
    EXPECT_EQ(found.position, (Position{recorded.at("line"), recorded.at("column")}))
        << recorded.at("name");
    EXPECT_TRUE(found.tempo_rejects);
  }
  EXPECT_GT(planted, 0U);
}

ROWS(Recorded, PlantedInConfig, {"unknown-field", "wrong-type", "duplicate-key"},
     [](const auto& instance) {
       auto name = instance.param;
       std::replace(name.begin(), name.end(), '-', '_');
       return name;
     });

}  // namespace
}  // namespace tempo_admission::tempo::config_agreement_test
