#include "tempo_admission/tempo/config.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"

namespace tempo_admission::tempo::config_test {
namespace {

FileResult judged(std::string_view text, Version version = Version::v3_0) {
  ConfigSettings settings;
  settings.version = version;
  return judge_config(text, settings);
}

std::string codes(const FileResult& judgement) {
  std::string all;
  for (const auto& d : judgement.diagnostics)
    all += std::to_string(d.position.line) + ":" + std::to_string(d.position.column) + " " +
           d.code + " " + d.path + "\n";
  return all;
}

TEST(JudgeConfig, AcceptsAFileWithoutADocument) {
  EXPECT_EQ(judged("").tempo_accepts, true);
  EXPECT_EQ(judged("# only a comment\n").tempo_accepts, true);
}

// go-yaml does not ask the type of a quoted "~", and finds a string where Go has a list or a map.
TEST(JudgeConfig, RefusesAQuotedTildeInListsThatAreWrittenAsText) {
  constexpr std::string_view zones = "ingester: {lifecycler: {ring: {excluded_zones: '~'}}}\n";
  EXPECT_EQ(judged(zones, Version::v2_10).tempo_accepts, false);
  EXPECT_EQ(judged("memberlist: {join_members: 'null'}\n").tempo_accepts, false);
  EXPECT_EQ(judged("memberlist: {join_members: ~}\n").tempo_accepts, true);
}

struct NullCase {
  std::string_view text;
  std::string_view found;
};
using NullInConfig = TableTest<NullCase>;

TEST_EACH_ROW(NullInConfig, CrashesTempoWhereItsOwnCheckNeedsTheBlock) {
  const auto judgement = judged(GetParam().text);
  EXPECT_EQ(codes(judgement), GetParam().found);
  EXPECT_EQ(judgement.tempo_accepts, GetParam().found.empty());
  EXPECT_EQ(judgement.tempo_runs, GetParam().found.empty());
}

ROWS(Every, NullInConfig,
     {NullCase{"~\n", "1:1 config/dies-on-null \n"},
      NullCase{"---\n", "2:1 config/dies-on-null \n"},
      NullCase{"Null\n", "1:1 config/dies-on-null \n"},
      NullCase{"storage: ~\n", "1:10 config/dies-on-null storage\n"},
      NullCase{"storage:\n", "1:9 config/dies-on-null storage\n"},
      NullCase{"storage: {trace: ~}\n", "1:18 config/dies-on-null storage.trace\n"},
      NullCase{"storage: {trace: {block: ~}}\n", "1:26 config/dies-on-null storage.trace.block\n"},
      NullCase{"storage: {trace: {block: {}}}\n", ""},
      NullCase{"a: &a {trace: ~}\n", "1:1 config/unknown-field a\n"}, NullCase{"server: ~\n", ""},
      NullCase{"storage: {trace: {backend: local, local: {path: /b}, s3: ~}}\n", ""},
      NullCase{"storage: {trace: {backend: s3, s3: ~}}\n",
               "1:36 config/dies-on-null storage.trace.s3\n"},
      NullCase{"storage: {<<: {trace: ~}, trace: {backend: local}}\n",
               "1:23 config/dies-on-null storage.trace.block\n"}});

TEST(JudgeConfig, ReadsOnlyTheFirstDocument) {
  EXPECT_EQ(judged("target: all\n---\nfoo: [\n").tempo_accepts, true);
}

TEST(JudgeConfig, OfANewerReleaseTakesUnknownFieldsForItsOwn) {
  ConfigSettings settings;
  settings.fit = Fit::later_minor;
  const auto judgement = judge_config("server: {http_listen_backlog: 1}\n", settings);
  EXPECT_EQ(codes(judgement), "1:10 config/newer-field server.http_listen_backlog\n");
  EXPECT_EQ(judgement.diagnostics.front().severity, Severity::warning);
  EXPECT_EQ(judgement.tempo_accepts, std::nullopt);
}

TEST(JudgeConfig, OfANewerReleaseStillRefusesWrongTypes) {
  ConfigSettings settings;
  settings.fit = Fit::later_minor;
  EXPECT_EQ(judge_config("server: {http_listen_port: x}\n", settings).tempo_accepts, false);
}

TEST(JudgeConfig, OfANewerReleaseStillRefusesWhatWasRemoved) {
  ConfigSettings settings;
  settings.fit = Fit::later_minor;
  EXPECT_EQ(codes(judge_config("ingester: {}\n", settings)), "1:1 config/unknown-field ingester\n");
}

TEST(JudgeConfig, SaysNothingElseAboutAnEnterpriseBuild) {
  const auto judgement = judged("license: {path: /x}\nserver: {log_level: loud}\n");
  EXPECT_EQ(codes(judgement), "1:1 config/not-open-source license\n");
  EXPECT_EQ(judgement.tempo_accepts, false);
  EXPECT_EQ(judgement.diagnostics.front().severity, Severity::warning);
}

TEST(JudgeConfig, SaysWhichVersionsHaveAField) {
  const auto judgement = judged("ingester: {}\n");
  ASSERT_EQ(judgement.diagnostics.size(), 1U);
  EXPECT_EQ(judgement.diagnostics.front().message,
            "Tempo 3.0 has no field 'ingester' (removed in 3.0)");
}

TEST(JudgeConfig, GivesNoVerdictWhenTheEffortIsSpent) {
  Effort little(10);
  ConfigSettings settings;
  settings.yaml.effort = &little;
  const auto judgement = judge_config("server: {http_listen_port: 1}\n", settings);
  EXPECT_EQ(judgement.tempo_accepts, std::nullopt);
  EXPECT_EQ(judgement.diagnostics.front().code, "yaml/too-costly");
}

TEST(JudgeConfig, CountsWhatItDoesNotList) {
  ConfigSettings settings;
  settings.max_diagnostics = 1;
  std::string text = "server:\n";
  for (int i = 0; i < 5; ++i) text += "  unknown_" + std::to_string(i) + ": 1\n";
  EXPECT_EQ(judge_config(text, settings).diagnostics.size(), 5U);  // errors up to 1,000
}

}  // namespace
}  // namespace tempo_admission::tempo::config_test
