#include "policy/answer/finding_text.hpp"

#include <gtest/gtest.h>

#include <string>

namespace tempo_admission::policy::finding_text_test {
namespace {

Finding finding() {
  return {.rule = "r",
          .mode = Mode::enforce,
          .key = "overrides.yaml",
          .what = {.code = "a/b",
                   .severity = Severity::error,
                   .message = "wrong",
                   .path = "team-a.read",
                   .position = {4, 7},
                   .hint = "fix it"}};
}

TEST(Describe, SaysWhereWhatAndHowToFixIt) {
  EXPECT_EQ(describe(finding(), 200), "overrides.yaml:4:7 team-a.read: wrong; fix it [a/b]");
}

TEST(Describe, NamesTheRuleOfAService) {
  auto of_service = finding();
  of_service.key = "";
  EXPECT_EQ(describe(of_service, 200), "r: wrong; fix it [a/b]");
}

TEST(Describe, NamesTheKeyAloneWithoutAPosition) {
  auto of_file = finding();
  of_file.what.position = {};
  of_file.what.path = "";
  EXPECT_EQ(describe(of_file, 200), "overrides.yaml: wrong; fix it [a/b]");
}

TEST(Describe, KeepsTheCodeWhateverElseIsCut) {
  const auto text = describe(finding(), 30);
  EXPECT_LE(text.size(), 30U);
  EXPECT_TRUE(text.ends_with(" [a/b]")) << text;
}

TEST(Describe, RefersToCheckForAHintOfSeveralLines) {
  auto block = finding();
  block.what.hint = "write:\na: 1\n";
  EXPECT_TRUE(
      describe(block, 200).ends_with("wrong; write (printed by tempo-admission check) [a/b]"));
}

std::string told(const std::string& message, const std::string& hint, bool names_tenant = false) {
  Finding of_tenant = finding();
  of_tenant.what.names_tenant = names_tenant;
  of_tenant.what.tenant_name = "team-a";
  of_tenant.what.message = message;
  of_tenant.what.hint = hint;
  return in_sentences(statement_of(of_tenant), of_tenant);
}

TEST(InSentences, NamesTheTenantAndTheFieldOnce) {
  EXPECT_EQ(told("wrong; it would fail", "fix it"),
            "Tenant 'team-a': wrong (overrides.yaml:4:7, in read). It would fail. Fix it.");
  EXPECT_EQ(told("tenant 'team-a' has no 'read'", "did you forget it?", /*names_tenant=*/true),
            "Tenant 'team-a' has no 'read' (overrides.yaml:4:7). Did you forget it?");
  EXPECT_EQ(told("already wrong", ""),
            "Tenant 'team-a': already wrong (overrides.yaml:4:7, in read).");
}

TEST(InSentences, LeavesNamesQuotesAndCommandsAsTheyAre) {
  EXPECT_EQ(told("Tempo's read is 'a; b'; read is odd; tempo.yaml has {c; d}", "run: ls -l here"),
            "Tenant 'team-a': Tempo's read is 'a; b' (overrides.yaml:4:7). read is odd. "
            "tempo.yaml has {c; d}. Run: ls -l here");
}

TEST(OneLine, TurnsLineEndsIntoSpaces) {
  EXPECT_EQ(one_line("a\nb", 10), "a b");
}

TEST(Shortened, KeepsATextOfThatLength) {
  EXPECT_EQ(shortened("\u00e4bcde", 5), "\u00e4bcde");
}

TEST(Shortened, EndsInDotsWithinTheLimit) {
  EXPECT_EQ(shortened("\u00e4bcdef", 5), "\u00e4b...");
}

}  // namespace
}  // namespace tempo_admission::policy::finding_text_test
