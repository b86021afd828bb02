// A file that go-yaml v2 reads itself.
#include <gtest/gtest.h>

#include <string>

#include "table.hpp"
#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::yaml::go_v2_document_test {
namespace {

GoOutcome outcome(std::string_view text) {
  return read_as_go_v2(text).outcome();
}

TEST(ReadAsGoV2, KeepsWhatIsWritten) {
  const auto document = read_as_go_v2("a: 0x10\n<<: {b: 1}\na: 2\n");
  const auto root = document.root();
  ASSERT_EQ(root.size(), 3U);
  EXPECT_EQ(root.entry(0).value.text(), "0x10");
  EXPECT_EQ(std::get<std::int64_t>(root.entry(0).value.value()), 16);
  EXPECT_TRUE(root.entry(1).key.is_merge_key());
  EXPECT_EQ(document.outcome(), GoOutcome::accepted);
}

TEST(ReadAsGoV2, TakesAnyRoot) {
  EXPECT_EQ(read_as_go_v2("[a]").root().kind(), NodeKind::sequence);
  EXPECT_TRUE(read_as_go_v2("~").root().is_null());
  EXPECT_FALSE(read_as_go_v2("# nothing\n").root());
}

TEST(ReadAsGoV2, SkipsCommentsAsLibyamlDoes) {
  const std::string tab_before_comment = "a: 1\n# b\n\t# c\nd: 2\n";
  EXPECT_EQ(read_as_go(tab_before_comment).outcome(), GoOutcome::accepted);
  EXPECT_EQ(outcome(tab_before_comment), GoOutcome::refused);
}

TEST(ReadAsGoV2, LooksNoFurtherThanTheFirstDocument) {
  EXPECT_EQ(outcome("a: 1\n--- \"\\/\"\n"), GoOutcome::accepted);
  EXPECT_EQ(outcome("a: 1\n...\n\"\\/\"\n"), GoOutcome::accepted);
}

TEST(ReadAsGoV2, RefusesUnknownAnchorsAndSyntaxErrors) {
  EXPECT_EQ(outcome("a: *b\n"), GoOutcome::refused);
  EXPECT_EQ(outcome("a: [\n"), GoOutcome::refused);
}

TEST(GoNodeOfV2, KnowsItsTags) {
  const auto document =
      read_as_go_v2("[!!str 1, !!int x, ! 1, !!binary aGk=, '1', !!null x, !!null '']");
  const auto item = [&](std::size_t i) { return document.root().item(i); };
  EXPECT_EQ(std::get<std::string>(item(0).value()), "1");
  EXPECT_FALSE(item(1).fits_its_tag());
  EXPECT_EQ(std::get<std::string>(item(2).value()), "1");
  EXPECT_TRUE(item(2).is_plain());
  EXPECT_EQ(item(3).as_string(), "hi");
  EXPECT_FALSE(item(4).is_plain());
  EXPECT_FALSE(item(5).fits_its_tag());
  EXPECT_TRUE(item(6).is_null());
}

struct NullCase {
  std::string_view text;
  bool is_null;
  bool keeps_old_value;
};
using NullOfV2 = TableTest<NullCase>;

TEST_EACH_ROW(NullOfV2, IsPassedOverByItsText) {
  const auto text = "a: " + std::string(GetParam().text);
  const auto document = read_as_go_v2(text);
  const auto value = document.root().entry(0).value;
  EXPECT_EQ(value.is_null(), GetParam().is_null);
  EXPECT_EQ(value.keeps_old_value(), GetParam().keeps_old_value);
}

ROWS(Every, NullOfV2,
     {NullCase{"", true, true}, NullCase{"~", true, true}, NullCase{"null", true, true},
      NullCase{"Null", true, false}, NullCase{"'null'", false, true}, NullCase{"'~'", false, true},
      NullCase{"''", false, false}, NullCase{"!!null ''", true, true},
      NullCase{"!!str ''", false, false}, NullCase{"[]", false, false}});

TEST(GoNodeOfV2, MergesOnlyUnquotedKeysThatAreNoAlias) {
  const auto document = read_as_go_v2("'<<': 1\n<<: {}\n!!merge '<<': {}\n! '<<': {}\n");
  const auto key = [&](std::size_t i) { return document.root().entry(i).key; };
  EXPECT_FALSE(key(0).is_merge_key());
  EXPECT_TRUE(key(1).is_merge_key());
  EXPECT_TRUE(key(2).is_merge_key());
  EXPECT_TRUE(key(3).is_merge_key());
}

TEST(GoNodeOfV2, KnowsAliases) {
  const auto document = read_as_go_v2("a: &x {b: c}\nd: *x\n");
  const auto alias = document.root().entry(1).value;
  EXPECT_TRUE(alias.is_alias());
  EXPECT_EQ(alias.kind(), NodeKind::mapping);
  EXPECT_EQ(alias.entry(0).value.as_string(), "c");
  EXPECT_EQ(alias.source().written_at(), (Position{2, 4}));
  EXPECT_NE(alias.identity(), document.root().entry(0).value.identity());
}

}  // namespace
}  // namespace tempo_admission::yaml::go_v2_document_test
