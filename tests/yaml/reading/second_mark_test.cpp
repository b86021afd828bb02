// Each row was checked against go-yaml v3 itself.
#include "yaml/reading/read_stream.hpp"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "table.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::yaml::second_mark_test {
namespace {

constexpr std::string_view mark = "\xEF\xBB\xBF";

std::string marked(std::string_view text) {
  return std::string(mark).append(mark).append(text);
}

struct SkippedCase {
  std::string_view text;
  std::string_view left;
};

using SkipFirstColumns = TableTest<SkippedCase>;

TEST_EACH_ROW(SkipFirstColumns, TakesOneCharacterOfEachLineThatIsScanned) {
  Effort effort(1'000'000);
  auto text = std::string(mark).append(GetParam().text);
  EXPECT_EQ(skip_first_columns(text, effort), std::nullopt);
  EXPECT_EQ(text, std::string(mark).append(GetParam().left));
}

ROWS(Lines, SkipFirstColumns,
     {SkippedCase{"a: b\n", "a: b\n"}, SkippedCase{"a:\n  b: c\n", "a:\n  b: c\n"},
      SkippedCase{"a: b\ncd: e\n", "a: b\n d: e\n"},
      SkippedCase{"a: |\n  x\n\n  y\ncd: e\n", "a: |\n  x\n\n  y\n d: e\n"},
      SkippedCase{"a: 'b\nc'\nde: f\n", "a: 'b\nc'\n e: f\n"},
      SkippedCase{"# a\n# b\n  c: d\n", "# a\n# b\n  c: d\n"},
      SkippedCase{"a:\n\n  b: c\n", "a:\n   b: c\n"}});

TEST(SkipFirstColumns, FindsWhatBecomesAScalarAfterAnother) {
  Effort effort(1'000'000);
  auto text = std::string(mark).append("a: b\n# c\n");
  EXPECT_EQ(skip_first_columns(text, effort), 8U);
}

TEST(SkipFirstColumns, EndsWithTheEffort) {
  Effort effort(1);
  auto text = std::string(mark).append("a: b\ncd: e\nfg: h\n");
  EXPECT_EQ(skip_first_columns(text, effort), std::nullopt);
  EXPECT_TRUE(effort.is_spent());
}

TEST(TwoByteOrderMarks, AreRefusedWhereACommentFollowsAValue) {
  const auto document = read(marked("a: b\n# c\n"));
  ASSERT_FALSE(document);
  EXPECT_TRUE(document.error().tempo_rejects);
  EXPECT_EQ(document.error().position.line, 2U);
}

}  // namespace
}  // namespace tempo_admission::yaml::second_mark_test
