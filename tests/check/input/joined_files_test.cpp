#include "check/input/joined_files.hpp"

#include <gtest/gtest.h>

#include <string>

namespace tempo_admission::check::joined_files_test {
namespace {

JoinedFiles two_files() {
  JoinedFiles files;
  files.add("a.yaml", "one\ntwo");
  files.add("b.yaml", "three\n\nfive\n");
  return files;
}

TEST(JoinedFiles, AreOneText) {
  EXPECT_EQ(two_files().joined(), "one\ntwo\nthree\n\nfive\n");
}

TEST(JoinedFiles, KnowWhoseLineItIs) {
  const auto files = two_files();
  EXPECT_EQ(files.file_at(1).name, "a.yaml");
  EXPECT_EQ(files.file_at(2).name, "a.yaml");
  EXPECT_EQ(files.file_at(3).name, "b.yaml");
  EXPECT_EQ(files.file_at(5).name, "b.yaml");
}

TEST(JoinedFiles, LocateFindingsInTheirOwnFiles) {
  CheckResult result;
  result.line = 4;
  result.findings.resize(2);
  result.findings[0].in_file = Position{2, 7};
  result.findings[0].edits_in_file = {Edit{{2, 1}, {2, 4}, "x"}};
  result.findings[1].in_file = Position{5, 1};
  two_files().locate(result);
  EXPECT_EQ(result.file, "b.yaml");
  EXPECT_EQ(result.line, 2U);
  EXPECT_EQ(file_of(result, result.findings[0]), "a.yaml");
  EXPECT_EQ(result.findings[0].in_file, (Position{2, 7}));
  EXPECT_EQ(result.findings[0].edits_in_file[0]->begin, (Position{2, 1}));
  EXPECT_EQ(file_of(result, result.findings[1]), "b.yaml");
  EXPECT_EQ(result.findings[1].in_file, (Position{3, 1}));
}

TEST(JoinedFiles, LocateSuppressedFindingsToo) {
  CheckResult result;
  result.suppressed.resize(1);
  ReportedFinding& found = result.suppressed[0].reported;
  found.in_file = Position{5, 1};
  two_files().locate(result);
  EXPECT_EQ(file_of(result, found), "b.yaml");
  EXPECT_EQ(found.in_file, (Position{3, 1}));
}

}  // namespace
}  // namespace tempo_admission::check::joined_files_test
