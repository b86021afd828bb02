// Would Tempo load this file? Compares our answers with those of the real loaders of Tempo 2.4.2,
// 2.5.0, 2.6.1, 2.7.2, 2.8.4, 2.9.0, 2.10.5, 3.0.3 and 3.1.2 for thousands of files.
#include <gtest/gtest.h>

#include <algorithm>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "draws.hpp"
#include "table.hpp"
#include "tempo/recorded.hpp"
#include "tempo/verdicts.hpp"
#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr std::size_t shown_differences = 20;
constexpr std::size_t shown_bytes = 2000;
constexpr const char* generated = "generated.jsonl.gz";

std::string first_reason(const OverridesJudgement& judgement) {
  for (const auto& diagnostic : judgement.diagnostics)
    if (diagnostic.tempo_rejects) return diagnostic.code + ": " + diagnostic.message;
  return "none";
}

bool some_fault_rejects(const OverridesJudgement& judgement) {
  return first_reason(judgement) != "none";
}

using RecordedVerdicts = TableTest<std::tuple<std::string, Version>>;

TEST_EACH_ROW(RecordedVerdicts, AreOurs) {
  const auto& [file, version] = GetParam();
  OverridesSettings settings;
  settings.version = version;
  std::size_t differences = 0;
  std::size_t asked = 0;
  for (const auto& recorded : recorded_lines(file)) {
    const auto text = file_of(recorded);
    if (is_too_slow_by_day(text) && version != known_versions.back()) continue;

    // A version may have been asked about only some of the generated files.
    if (file == generated && !recorded.at("tempo").contains(to_string(version))) continue;
    ++asked;
    const std::string verdict = verdict_of(recorded, version);
    const auto judgement = judge_overrides(text, settings);
    if (judgement.tempo_accepts == (verdict == "accept")) continue;
    if (++differences <= shown_differences)
      ADD_FAILURE() << recorded.at("name") << "\n"
                    << text.substr(0, shown_bytes) << "\nTempo: " << verdict
                    << "\nours: " << first_reason(judgement);
  }
  EXPECT_EQ(differences, 0U) << "of " << asked;
  EXPECT_GT(asked, 0U);
}

TEST(Agreement, AFileIsRejectedExactlyWhereSomeFaultSaysSo) {
  OverridesSettings settings;
  settings.max_diagnostics = 3;
  for (const auto& recorded : recorded_lines(generated)) {
    const auto text = file_of(recorded);
    const auto judgement = judge_overrides(text, settings);
    ASSERT_EQ(judgement.tempo_accepts == false, some_fault_rejects(judgement))
        << recorded.at("name") << "\n"
        << text.substr(0, shown_bytes);
  }
}

std::string name_of(const testing::TestParamInfo<RecordedVerdicts::ParamType>& instance) {
  const auto& [file, version] = instance.param;
  auto name = file.substr(0, file.find('.')) + "_" + std::string(to_string(version));
  std::replace(name.begin(), name.end(), '.', '_');
  return name;
}

std::vector<RecordedVerdicts::ParamType> with_each(const char* file,
                                                   std::span<const Version> versions) {
  std::vector<RecordedVerdicts::ParamType> rows;
  for (const Version version : versions) rows.emplace_back(file, version);
  return rows;
}

ROWS(Every, RecordedVerdicts, with_each("cases.jsonl.gz", known_versions), name_of);
ROWS(Recent, RecordedVerdicts, with_each(generated, recent_versions), name_of);

}  // namespace
}  // namespace tempo_admission::tempo
