#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/yaml/block_lines.hpp"
#include "tempo_admission/yaml/nested_entries.hpp"

#include <gtest/gtest.h>

#include <string>

#include "apply_edits.hpp"

namespace tempo_admission::yaml::added_entry_test {
namespace {

// The text with "x: 1" below the key "k"; "" if it is left alone.
std::string with_entry(const std::string& text) {
  const LineIndex lines(text);
  const auto edits = add_entry(lines, BlockLines(lines), lines.position(text.find('k')), "x: 1");
  return edits.empty() ? "" : applied(text, edits);
}

TEST(AddEntry, FollowsTheIndentationOfABlock) {
  EXPECT_EQ(with_entry("a:\n  k:\n  b:\n"), "a:\n  k:\n    x: 1\n  b:\n");
  EXPECT_EQ(with_entry("k:  # why\n     b: 2\n"), "k:  # why\n     x: 1\n     b: 2\n");
  EXPECT_EQ(with_entry("k:"), "k:\n  x: 1");
}

TEST(AddEntry, StaysInBraces) {
  EXPECT_EQ(with_entry("k: {}\n"), "k: {x: 1}\n");
  EXPECT_EQ(with_entry("k: {b: 2}\n"), "k: {x: 1, b: 2}\n");
  EXPECT_EQ(with_entry("{k: , b: 2}\n"), "{k: {x: 1}, b: 2}\n");
  EXPECT_EQ(with_entry("{k: }\n"), "{k: {x: 1}}\n");
}

TEST(AddEntry, ReplacesANull) {
  EXPECT_EQ(with_entry("k: null # why\n"), "k: {x: 1} # why\n");
  EXPECT_EQ(with_entry("k: ~\n"), "k: {x: 1}\n");
}

TEST(AddEntry, LeavesAloneWhatOthersMayShare) {
  EXPECT_EQ(with_entry("k: &a\n  b: 2\n"), "");
  EXPECT_EQ(with_entry("a: &a {}\nk: *a\n"), "");
  EXPECT_EQ(with_entry("k:\n  {b: 2}\n"), "");
}

}  // namespace
}  // namespace tempo_admission::yaml::added_entry_test
