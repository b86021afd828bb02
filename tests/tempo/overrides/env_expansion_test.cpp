#include "tempo/overrides/file_checks.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tempo_admission/tempo/overrides.hpp"

namespace tempo_admission::tempo {
namespace env_expansion_test {

OverridesJudgement judged(std::string_view text) {
  OverridesSettings settings;
  settings.expand_env = true;
  return judge_overrides(text, settings);
}

// A file with this value, as YAML, in a string field of team-a.
std::string file_with(const std::string& value) {
  return "overrides:\n  team-a:\n    ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}\n"
         "    metrics_generator:\n      remote_write_headers: {X-Name: " +
         value + "}\n  team-b:\n    ingestion: {rate_limit_bytes: 1, burst_size_bytes: 1}\n";
}

const Diagnostic* finding(const OverridesJudgement& judgement, std::string_view code) {
  const auto& all = judgement.diagnostics;
  const auto found = std::find_if(all.begin(), all.end(),
                                  [&](const Diagnostic& what) { return what.code == code; });
  return found == all.end() ? nullptr : &*found;
}

std::string header_value(const OverridesJudgement& judgement) {
  const auto* field =
      judgement.tenants.at(0).field("metrics_generator.remote_write_headers.X-Name");
  return std::get<std::string>(field->value.value);
}

TEST(EnvExpansion, RefusesAMalformedReferenceAtItsPosition) {
  for (const std::string value : {"'ab ${TEAM-A}'", "\"ab ${A.B}\"", "'ab ${}'", "'ab ${A'"}) {
    const auto judgement = judged(file_with(value));
    const auto* bad = finding(judgement, "env/bad-reference");
    ASSERT_NE(bad, nullptr) << value;
    EXPECT_EQ(judgement.tempo_accepts, false) << value;
    const auto column = 38 + value.find("${");
    EXPECT_EQ(bad->position, (Position{5, static_cast<std::uint32_t>(column)})) << value;
  }
}

TEST(EnvExpansion, FindsTheReferenceInABlockScalar) {
  const auto judgement = judged(
      "overrides:\n  team-a:\n    metrics_generator:\n      remote_write_headers:\n        X: |\n"
      "          a ${A}\n          b ${B.C}\n");
  const auto* bad = finding(judgement, "env/bad-reference");
  ASSERT_NE(bad, nullptr);
  EXPECT_EQ(bad->position, (Position{7, 13}));
}

TEST(EnvExpansion, NeverShowsAnArgument) {
  const auto judgement = judged(file_with("'${TOKEN:-hunter2${}'"));
  for (const auto& what : judgement.diagnostics)
    EXPECT_EQ(what.message.find("hunter2"), std::string::npos) << what.message;
}

TEST(EnvExpansion, JudgesStringsWithoutTheirEscapes) {
  EXPECT_EQ(header_value(judged(file_with(R"('a\\b\/c$$d')"))), R"(a\b/c$d)");
  EXPECT_EQ(header_value(judged(file_with(R"("a\\\\b\x01")"))), "a\\b\x01");
  EXPECT_EQ(header_value(judged(file_with(R"("a\\b\x01")"))), "a\b\x01");
}

// It would be equal to a reference, for every rule that compares values.
TEST(EnvExpansion, LeavesTheEscapeOfALiteralReference) {
  EXPECT_EQ(header_value(judged(file_with(R"('$${A}')"))), "$${A}");
  EXPECT_EQ(header_value(judged(file_with(R"("a$$b $$$${A}\x01")"))), "a$b $$$${A}\x01");
}

TEST(EnvExpansion, FindsTheEscapeThatGoYamlV2DoesNotKnow) {
  EXPECT_NE(finding(judged(file_with(R"("\\/\x07")")), "env/yaml-syntax"), nullptr);
  EXPECT_EQ(finding(judged(file_with(R"("\\/x")")), "env/yaml-syntax"), nullptr);
}

TEST(EnvExpansion, SeesTheDuplicateThatEscapesMake) {
  const auto judgement = judged("overrides: {'a$$': {}, 'a$': {}}\n");
  EXPECT_NE(finding(judgement, "overrides/duplicate-key"), nullptr);
  EXPECT_EQ(judgement.tempo_accepts, false);
}

TEST(EnvExpansion, KnowsNothingAfterAReferenceThatSwallowsTenants) {
  const auto judgement = judged(file_with("'${X#'") + "  team-c: {forwarders: ['x}']}\n");
  EXPECT_NE(finding(judgement, "env/open-reference"), nullptr);
  EXPECT_EQ(judgement.tempo_accepts, std::nullopt);
  EXPECT_TRUE(judgement.tenants.empty());
  EXPECT_TRUE(judgement.hides_tenants);
}

TEST(EnvExpansion, RefusesAReferenceThatNothingCouldClose) {
  const std::string text = "overrides:\n  team-a:\n    forwarders:\n    - '${A:-b'\n";
  const auto judgement = judged(text);
  EXPECT_NE(finding(judgement, "env/bad-reference"), nullptr);
  EXPECT_EQ(judgement.tempo_accepts, false);
}

TEST(EnvExpansion, KnowsNothingWhereADefaultMayOpenAString) {
  const auto judgement = judged(file_with("'${X:-\"}'"));
  EXPECT_NE(finding(judgement, "env/yaml-syntax"), nullptr);
  EXPECT_EQ(judgement.tempo_accepts, std::nullopt);
  EXPECT_TRUE(judgement.tenants.empty());
}

TEST(EnvExpansion, KnowsNothingWhereALostBackslashEndsAString) {
  const auto judgement = judged(R"(overrides: {team-a: {}, "x\\\": {} #\x01": {}})");
  EXPECT_NE(finding(judgement, "env/yaml-syntax"), nullptr);
  EXPECT_TRUE(judgement.hides_tenants);
}

TEST(EnvExpansion, ReportsAPanic) {
  const auto judgement = judged(file_with("'${X:0:-1}'"));
  const auto* crash = finding(judgement, "env/negative-length");
  ASSERT_NE(crash, nullptr);
  EXPECT_EQ(crash->tempo_fatal, Fatal::load);
}

TEST(EnvExpansion, HidesTenantsWhereAKeyAboveThemIsAReference) {
  for (const std::string text :
       {"overrides: {'${X}': {}}\n", "overrides: '${X}'\n", "'${X}': {}\n"})
    EXPECT_TRUE(judged(text).hides_tenants) << text;
  for (const std::string text : {"overrides: {a: '${X}'}\n", "overrides: {a: {'${X}': {}}}\n"})
    EXPECT_FALSE(judged(text).hides_tenants) << text;
}

TEST(EnvExpansion, SaysNothingOfErrorsThatMayBeGone) {
  const auto judgement = judged("overrides: {a: , b: {forwarders: ['${X:-[}']}, c: {x: 1}}\n");
  EXPECT_EQ(judgement.tempo_accepts, std::nullopt);
  EXPECT_EQ(judgement.tempo_runs, std::nullopt);
  for (const auto& what : judgement.diagnostics) EXPECT_FALSE(what.stops_tempo()) << what.code;
  EXPECT_NE(finding(judgement, "overrides/unknown-field"), nullptr);
}

TEST(EnvExpansion, IgnoresComments) {
  EXPECT_EQ(judged("# ${}\noverrides: {}\n").tempo_accepts, true);
}

TEST(EnvExpansion, IsOffWithoutTheFlag) {
  const OverridesSettings settings;
  const auto judgement = judge_overrides(file_with("'${A.B} $$'"), settings);
  EXPECT_EQ(judgement.tempo_accepts, true);
  EXPECT_EQ(header_value(judgement), "${A.B} $$");
}

TEST(EnvExpansion, IsBoundedByTheEffort) {
  std::string text = "overrides: {a: {forwarders: [";
  for (int i = 0; i < 20'000; ++i) text += "'${A:-${B:-c}}', ";
  text += "]}}";
  Effort effort(60'000);
  OverridesSettings settings;
  settings.expand_env = true;
  settings.yaml.effort = &effort;
  EXPECT_EQ(judge_overrides(text, settings).tempo_accepts, std::nullopt);
  EXPECT_TRUE(effort.is_spent());
}

}  // namespace env_expansion_test
}  // namespace tempo_admission::tempo
