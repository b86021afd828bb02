#include "yaml/reading/tree_builder.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::yaml::tree_builder_test {
namespace {

// The value of a key in the root mapping.
Node value_of(const Document& document, std::string_view key) {
  const Node root = document.root();
  for (std::size_t i = 0; i < root.size(); ++i) {
    if (root.entry(i).key.text() == key) return root.entry(i).value;
  }
  return {};
}

Document good(std::string_view text) {
  auto document = read(text);
  EXPECT_TRUE(document) << text << ": " << document.error().message;
  return document ? std::move(*document) : Document();
}

struct TextCase {
  std::string_view yaml;
  std::string_view text;
  ScalarStyle style;
};

using ScalarText = TableTest<TextCase>;

TEST_EACH_ROW(ScalarText, IsUnescapedAndUnfolded) {
  const Document document = good(GetParam().yaml);
  const Node value = value_of(document, "k");
  EXPECT_EQ(value.text(), GetParam().text);
  EXPECT_EQ(value.style(), GetParam().style);
}

ROWS(Styles, ScalarText,
     {TextCase{"k: plain text # comment\n", "plain text", ScalarStyle::plain},
      TextCase{"k: two\n  lines\n\n  more\n", "two lines\nmore", ScalarStyle::plain},
      TextCase{"k: 'it''s'\n", "it's", ScalarStyle::single_quoted},
      TextCase{"k: \"a\\tb\\u00e9\\x41\"\n",
               "a\tb\xC3\xA9"
               "A",
               ScalarStyle::double_quoted},
      TextCase{"k: \"same\"\n", "same", ScalarStyle::double_quoted},
      TextCase{"k: |\n  a\n   b\n\n", "a\n b\n", ScalarStyle::literal},
      TextCase{"k: >-\n  a\n  b\n", "a b", ScalarStyle::folded},
      TextCase{"k:\n", "", ScalarStyle::plain},
      TextCase{"k: \xE6\x97\xA5\xE6\x9C\xAC\n", "\xE6\x97\xA5\xE6\x9C\xAC", ScalarStyle::plain},
      TextCase{"k: |\r\n  a\r\n  b\r\n", "a\nb\n", ScalarStyle::literal}});

struct PlaceCase {
  std::string_view name;
  std::string_view yaml;
  Position value;  // of the value of "k"
};

using NodePosition = TableTest<PlaceCase>;

TEST_EACH_ROW(NodePosition, PointsAtTheContent) {
  const Document document = good(GetParam().yaml);
  EXPECT_EQ(value_of(document, "k").position(), GetParam().value) << GetParam().name;
}

ROWS(Places, NodePosition,
     {PlaceCase{"plain", "a: 1\nk:   5\n", {2, 6}}, PlaceCase{"quoted", "k: 'x'\n", {1, 4}},
      PlaceCase{"next line", "k:\n   5\n", {2, 4}}, PlaceCase{"CRLF", "a: 1\r\nk: 5\r\n", {2, 4}},
      PlaceCase{"CR alone", "a: 1\rk: 5\r", {2, 4}},
      PlaceCase{
          "code points", "\"\xF0\x9F\x98\x80\": 1\n{\"\xC3\xA4\": x, k: 5}: 1\nk: 5\n", {3, 4}},
      PlaceCase{"code points on the line", "{\"\xE6\x97\xA5\": x, k: 5}\n", {1, 13}},
      PlaceCase{"byte order mark", "\xEF\xBB\xBFk: 5\n", {1, 4}},
      PlaceCase{"NEL ends no line here", "a: x\xC2\x85k: 5\n", {1, 9}},
      PlaceCase{"behind an anchor", "k: &name 5\n", {1, 10}},
      PlaceCase{"behind a tag and a comment", "k: !!str # why\n  5\n", {2, 3}},
      PlaceCase{"anchored block mapping", "k: &name\n  a: 1\n", {2, 3}},
      PlaceCase{"anchored flow mapping", "k: &name {a: 1}\n", {1, 10}},
      PlaceCase{"anchored list", "k: &name\n- 1\n", {2, 1}},
      PlaceCase{"anchored indented list", "k: &name\n  - 1\n", {2, 3}},
      PlaceCase{"anchored nothing", "k: &name\na: 1\n", {1, 9}},
      PlaceCase{"block mapping", "k:\n  a: 1\n", {2, 3}},
      PlaceCase{"UTF-16", std::string_view("\xFF\xFE\x0A\0k\0:\0 \0005\0", 12), {2, 4}}});

TEST(Alias, IsSeenThrough) {
  const Document document = good("a: &x {b: 1}\nk: *x\n");
  const Node alias = value_of(document, "k");
  EXPECT_TRUE(alias.is_alias());
  EXPECT_EQ(alias.kind(), NodeKind::mapping);
  EXPECT_EQ(alias.entry(0).key.text(), "b");
  EXPECT_EQ(alias.anchor(), "x");
}

TEST(Alias, TellsWhereItStandsAndWhereItLeads) {
  const Document document = good("a: &x {b: 1}\nk: *x\n");
  const Node alias = value_of(document, "k");
  EXPECT_EQ(alias.position(), (Position{1, 7}));
  EXPECT_EQ(alias.written_at(), (Position{2, 4}));
}

TEST(Alias, NamesTheLatestAnchor) {
  const Document document = good("a: &x 1\nb: &x 2\nk: *x\n");
  EXPECT_EQ(value_of(document, "k").text(), "2");
}

TEST(Tag, IsGivenInFull) {
  const Document document = good("k: !!int 5\nl: !local 5\nm: ! 5\nn: 5\n");
  EXPECT_EQ(value_of(document, "k").tag(), "tag:yaml.org,2002:int");
  EXPECT_EQ(value_of(document, "l").tag(), "!local");
  EXPECT_EQ(value_of(document, "m").tag(), "!");
  EXPECT_EQ(value_of(document, "n").tag(), "");
}

}  // namespace
}  // namespace tempo_admission::yaml::tree_builder_test
