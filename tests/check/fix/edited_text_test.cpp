#include "check/fix/edited_text.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::check::edited_text_test {
namespace {

TEST(EditedText, IsTheSameTextWithoutEdits) {
  const std::string text = "a\r\n\nb\0c";
  const EditedText edited(text);
  EXPECT_EQ(edited.result(), text);
}

TEST(EditedText, HasAllEditsWhateverTheirOrder) {
  EditedText edited("one two\nthree\n");
  EXPECT_TRUE(edited.add({{{2, 1}, {2, 6}, "3"}}));
  EXPECT_TRUE(edited.add({{{1, 5}, {1, 8}, "2"}, {{1, 1}, {1, 4}, "1"}}));
  EXPECT_EQ(edited.result(), "1 2\n3\n");
}

TEST(EditedText, TakesAllEditsOfAFindingOrNone) {
  EditedText edited("one two");
  ASSERT_TRUE(edited.add({{{1, 1}, {1, 4}, "1"}}));
  EXPECT_FALSE(edited.add({{{1, 5}, {1, 8}, "2"}, {{1, 3}, {1, 6}, "x"}}));
  EXPECT_FALSE(edited.add({{{1, 5}, {1, 8}, "2"}, {{1, 6}, {1, 7}, "y"}}));
  EXPECT_EQ(edited.result(), "1 two");
}

TEST(EditedText, TakesTheSameEditOnce) {
  EditedText edited("a: b");
  ASSERT_TRUE(edited.add({{{1, 1}, {1, 1}, "x"}}));
  EXPECT_TRUE(edited.add({{{1, 1}, {1, 1}, "x"}, {{1, 4}, {1, 5}, "c"}}));
  EXPECT_EQ(edited.result(), "xa: c");
}

TEST(EditedText, EndsNewLinesAsTheFirstOne) {
  EditedText edited("a\r\nb\r\n");
  ASSERT_TRUE(edited.add({{{2, 1}, {2, 2}, "c\nd"}}));
  EXPECT_EQ(edited.result(), "a\r\nc\r\nd\r\n");
}

bool keeps_other_values(std::string_view text, const Edit& edit) {
  EditedText edited(text);
  return edited.add({edit}) && edited.keeps_other_values();
}

TEST(EditedText, MayChangeWhatItsEditsTouch) {
  EXPECT_TRUE(keeps_other_values("a: 1\nb: {c: 2}\n", {{2, 1}, {2, 2}, "d"}));
  EXPECT_TRUE(keeps_other_values("a:\nb: 2\n", {{1, 3}, {1, 3}, "\n  c: 1"}));
  EXPECT_TRUE(keeps_other_values("a: |\n  b: 1\n  c: {d: ${E}}\n", {{2, 6}, {2, 7}, "2"}));
}

TEST(EditedText, NoticesWhatAnEditDoesToOtherValues) {
  EXPECT_FALSE(keeps_other_values("a: 1\nb: 2\n", {{1, 4}, {1, 5}, "["}));  // not YAML
  EXPECT_FALSE(keeps_other_values("a: 1\nb: 2\n", {{1, 5}, {1, 5}, "\n---"}));
  EXPECT_FALSE(keeps_other_values("a:\n  b: 1\n  c: 2\n", {{2, 7}, {2, 7}, "\nd:"}));
  EXPECT_FALSE(keeps_other_values("a:\n  b: 1\nc: 2\n", {{1, 3}, {2, 7}, ""}));  // a null
  EXPECT_FALSE(keeps_other_values("a: |\n  {b: 1, c: 2,\n  d: 3}\n", {{2, 7}, {2, 8}, "1, #"}));
}

}  // namespace
}  // namespace tempo_admission::check::edited_text_test
