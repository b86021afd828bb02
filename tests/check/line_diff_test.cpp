#include "tempo_admission/check/line_diff.hpp"

#include <gtest/gtest.h>

#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::check::line_diff_test {
namespace {

std::string lines(int first, int last) {
  std::string text;
  for (int i = first; i <= last; ++i) text += std::to_string(i) + '\n';
  return text;
}

TEST(LineDiff, IsEmptyForEqualTexts) {
  EXPECT_EQ(line_diff("a", "x\ny", "x\ny"), "");
}

TEST(LineDiff, HasThreeLinesAroundAChange) {
  EXPECT_EQ(line_diff("a.yaml", lines(1, 9), lines(1, 4) + "five\n" + lines(6, 9)),
            "--- a.yaml\n+++ a.yaml\n@@ -2,7 +2,7 @@\n 2\n 3\n 4\n-5\n+five\n 6\n 7\n 8\n");
}

TEST(LineDiff, JoinsChangesThatAreNearAndSplitsOthers) {
  EXPECT_EQ(line_diff("a", lines(1, 8), lines(2, 7)),
            "--- a\n+++ a\n@@ -1,8 +1,6 @@\n-1\n 2\n 3\n 4\n 5\n 6\n 7\n-8\n");
  EXPECT_EQ(line_diff("a", lines(1, 20), lines(2, 19)),
            "--- a\n+++ a\n@@ -1,4 +1,3 @@\n-1\n 2\n 3\n 4\n@@ -17,4 +16,3 @@\n 17\n 18\n 19\n"
            "-20\n");
}

TEST(LineDiff, HidesLinesThatMayHoldACredential) {
  const std::string before = "password: x\na: 1\nb: 2\nsecret_key: y\n";
  EXPECT_EQ(line_diff("a", before, "password: x\na: 1\nb: 3\nsecret_key: z\n"),
            "--- a\n+++ a\n@@ -2,3 +2,3 @@\n a: 1\n-b: 2\n-<may hold a credential>\n+b: 3\n"
            "+<may hold a credential>\n");
}

TEST(LineDiff, HidesEveryFieldThatHoldsACredential) {
  for (const auto name : tempo::credential_words(tempo::WordUse::field)) {
    const auto field = std::string(name) + ": marker";
    for (const auto& before : {field + "\na: 1\n", "{" + field + ", a: 1}\n"})
      EXPECT_EQ(line_diff("a", before, before + "b: 2\n").find("marker"), std::string::npos)
          << name;
  }
}

TEST(LineDiff, HidesWhatIsBelowAMapOfHeaders) {
  const std::string before = "a:\n  remote_write_headers:\n    x-team: hcaik\n  b: 1\n";
  EXPECT_EQ(
      line_diff("a", before, "a:\n  remote_write_headers:\n    x-team: other\n  b: 2\n"),
      "--- a\n+++ a\n@@ -1,4 +1,4 @@\n a:\n   remote_write_headers:\n-<may hold a credential>\n"
      "-  b: 1\n+<may hold a credential>\n+  b: 2\n");
  EXPECT_EQ(line_diff("a", "{headers: {x: y}}\n", "{headers: {x: z}}\n"),
            "--- a\n+++ a\n@@ -1 +1 @@\n-<may hold a credential>\n+<may hold a credential>\n");
}

TEST(LineDiff, ShowsThePortThatIsOpenedAndTheReceiver) {
  const std::string before = "receivers:\n  zipkin:\n";
  EXPECT_EQ(line_diff("a", before, before + "    endpoint: \"0.0.0.0:9411\"\n"),
            "--- a\n+++ a\n@@ -1,2 +1,3 @@\n receivers:\n   zipkin:\n"
            "+    endpoint: \"0.0.0.0:9411\"\n");
}

TEST(LineDiff, ShowsNoTextOfTheUserBelowReceivers) {
  for (const std::string line :
       {"endpoint: marker:80", "endpoint: \"0.0.0.0:80\" # marker", "marker:", "http: marker",
        "endpoint: \"0.0.0.0:marker\"", "grpc: {endpoint: \"0.0.0.0:80\", a: marker}"}) {
    const std::string text = "receivers:\n  " + line + '\n';
    EXPECT_EQ(line_diff("a", "receivers:\n", text).find("marker"), std::string::npos) << line;
    EXPECT_EQ(line_diff("a", text, "receivers:\n").find("marker"), std::string::npos) << line;
  }
}

TEST(LineDiff, ShowsTheCommentOfAFixButNoLineOfTheUserThatLooksLikeOne) {
  const std::string after = "receivers:\n  # tempo-admission: marker\n";
  EXPECT_NE(line_diff("a", "receivers:\n", after).find("marker"), std::string::npos);
  EXPECT_EQ(line_diff("a", "receivers:\n  tempo-admission: marker\n", after).find("marker"),
            std::string::npos);
}

TEST(LineDiff, SaysWhereTheLastLineDoesNotEnd) {
  EXPECT_EQ(line_diff("a", "x", "x\n"),
            "--- a\n+++ a\n@@ -1 +1 @@\n-x\n\\ No newline at end of file\n+x\n");
}

TEST(LineDiff, CountsFromTheLineBeforeWhereASideIsEmpty) {
  EXPECT_EQ(line_diff("a", "", "x\n"), "--- a\n+++ a\n@@ -0,0 +1 @@\n+x\n");
}

TEST(LineDiff, ShowsOneChangeWhereTwoLongTextsHaveNothingInCommon) {
  const auto diff = line_diff("a", lines(1, 3000), lines(3001, 6000));
  EXPECT_TRUE(diff.starts_with("--- a\n+++ a\n@@ -1,3000 +1,3000 @@\n-1\n-2\n"));
}

}  // namespace
}  // namespace tempo_admission::check::line_diff_test
