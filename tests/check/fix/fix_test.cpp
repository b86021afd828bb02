#include "check/fix/fix.hpp"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <string>

namespace tempo_admission::check::fix_test {
namespace {

using testing::SizeIs;

ReportedFinding error_at(std::size_t offset, const std::string& what) {
  ReportedFinding found;
  found.finding.what.code = what;
  found.finding.what.message = what + " at " + std::to_string(offset);
  found.finding.what.severity = Severity::error;
  return found;
}

// One line of letters: each `a` should be b, each `c` becomes an `x`, which is another error, and
// each `d` should be an a.
CheckRun judge(const std::vector<NamedText>& texts) {
  CheckRun judged;
  CheckResult& result = judged.report.results.emplace_back();
  result.file = texts.front().file;
  const std::string& text = texts.front().text;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const auto column = static_cast<std::uint32_t>(i + 1);
    const auto propose = [&](const std::string& replacement) {
      auto found = error_at(i, std::string(1, text[i]));
      found.edits_in_file.emplace_back(Edit{{1, column}, {1, column + 1}, replacement});
      result.findings.push_back(std::move(found));
    };
    if (text[i] == 'a') propose("b");
    if (text[i] == 'c') propose("x");
    if (text[i] == 'd') propose("a");
    if (text[i] == 'x') result.findings.push_back(error_at(i, "x"));
  }
  return judged;
}

std::string fixed(const std::string& text) {
  return fix({{"f", text}}, judge).texts.front().text;
}

TEST(Fix, LeavesATextWithoutEditsAsItIs) {
  EXPECT_EQ(fixed("xyz"), "xyz");
}

TEST(Fix, AppliesWhatAnEditUncovers) {
  EXPECT_EQ(fixed("ad.a"), "bb.b");
}

TEST(Fix, TakesBackOnlyWhatCausesAnotherError) {
  const Fixed result = fix({{"f", "aacaa"}}, judge);
  EXPECT_EQ(result.texts.front().text, "bbcbb");
  EXPECT_EQ(result.count, 4U);
  EXPECT_THAT(result.judged.report.results.front().findings, SizeIs(1));
}

TEST(Fix, EndsWhereEditsGoInACircle) {
  std::size_t judgements = 0;
  const auto flip = [&judgements](const std::vector<NamedText>& texts) {
    ++judgements;
    CheckRun judged;
    CheckResult& result = judged.report.results.emplace_back();
    result.file = "f";
    auto found = error_at(judgements, "flip");
    const bool is_on = texts.front().text == "on ";
    found.edits_in_file.emplace_back(Edit{{1, 1}, {1, 4}, is_on ? "off" : "on "});
    result.findings.push_back(std::move(found));
    return judged;
  };
  static_cast<void>(fix({{"f", "on "}}, flip));
  EXPECT_LE(judgements, 20U);
}

TEST(Fix, LeavesSecretsAlone) {
  const auto judge_secret = [](const std::vector<NamedText>& texts) {
    CheckRun judged = judge(texts);
    judged.report.results.front().kind = "Secret";
    return judged;
  };
  EXPECT_EQ(fix({{"f", "aaa"}}, judge_secret).texts.front().text, "aaa");
}

TEST(Fix, TakesBackAnEditThatChangesOtherValues) {
  const auto open_quote = [](const std::vector<NamedText>& texts) {
    CheckRun judged;
    CheckResult& result = judged.report.results.emplace_back();
    result.file = "f";
    if (texts.front().text.starts_with("k: v"))
      result.findings.emplace_back().edits_in_file.emplace_back(Edit{{1, 4}, {1, 5}, "\"v"});
    return judged;
  };
  const Fixed result = fix({{"f", "k: v\nl: w\"\n"}}, open_quote);
  EXPECT_EQ(result.texts.front().text, "k: v\nl: w\"\n");
  EXPECT_TRUE(result.has_harmful_edits);
}

}  // namespace
}  // namespace tempo_admission::check::fix_test
