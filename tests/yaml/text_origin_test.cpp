#include "tempo_admission/yaml/text_origin.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"

namespace tempo_admission::yaml {
namespace {

Node value_of_k(const Document& document) {
  const Node root = document.root();
  for (std::size_t index = 0; index < root.size(); ++index)
    if (root.entry(index).key.text() == "k") return root.entry(index).value;
  return {};
}

// Where the X of the value below key "k" is in the file, according to origin_of().
std::optional<Position> place_of_x(const std::string& file) {
  const auto document = read(file);
  if (!document) return std::nullopt;
  const Node value = value_of_k(*document);
  const auto origin = origin_of(value, LineIndex(file));
  if (!origin) return std::nullopt;
  const LineIndex string(value.text());
  for (std::uint32_t line = 1; line <= string.line_count(); ++line) {
    const auto column = string.line(line).find('X');
    if (column == std::string_view::npos) continue;
    return origin->in_file({line, static_cast<std::uint32_t>(column + 1)});
  }
  return std::nullopt;
}

std::optional<Position> place_of_x_in_file(const std::string& file) {
  const LineIndex text(file);
  for (std::uint32_t line = 1; line <= text.line_count(); ++line) {
    const auto column = text.line(line).find('X');
    if (column != std::string_view::npos) {
      return Position{line, static_cast<std::uint32_t>(column + 1)};
    }
  }
  return std::nullopt;
}

using ExactOrigin = TableTest<const char*>;

TEST_EACH_ROW(ExactOrigin, IsWhereTheFileSays) {
  const auto place = place_of_x(GetParam());
  ASSERT_TRUE(place.has_value());
  EXPECT_EQ(*place, *place_of_x_in_file(GetParam()));
}

ROWS(Writings, ExactOrigin,
     {"k: |\n  a\n  bX\n", "k: |-\n    a\n      X\n", "k: |\n\n\n  a\n  X\n", "k: |2\n    a\n  X\n",
      "# c\nk: !!str |+\n  a: X\n\n\n", "k: &a |\n a\n X\n", "k: |\r\n  a\r\n  X\r\n",
      "k:   a X b\n", "k: 'a X'\n", "k: \"a X\"\n", "j: 1\nk:\n    |\n  a\n  X\n",
      "{\"k\": \"a X\"}\n"});

using HiddenOrigin = TableTest<const char*>;

TEST_EACH_ROW(HiddenOrigin, IsNotGuessed) {
  EXPECT_FALSE(place_of_x(GetParam()).has_value());
}

ROWS(Writings, HiddenOrigin,
     {"k: >\n  a\n  X\n", "k: \"a\\nX\"\n", "k: a\n  X\n", "k: 'it''s X'\n", "k: \"\\u0058 X\"\n",
      "k: |\n  a\xC2\x85  X\n", "k: [X]\n"});

TextOrigin assembled() {
  TextOrigin origin;
  origin.spots = {{{1, 1}, {7, 3}}, {{1, 8}, {9, 5}}, {{3, 3}, {2, 2}}};
  return origin;
}

TEST(AssembledText, KnowsWhereEachSpotStarts) {
  EXPECT_EQ(assembled().in_file({1, 1}), (Position{7, 3}));
  EXPECT_EQ(assembled().in_file({1, 12}), (Position{9, 5}));
  EXPECT_EQ(assembled().in_file({2, 1}), std::nullopt);
  EXPECT_EQ(assembled().in_file({3, 1}), std::nullopt);
}

TEST(AssembledText, MapsOnlyEditsOfOneWholeSpot) {
  const std::string file = "a\nb\nc\nd\ne\nf\n  key: x\n";
  const LineIndex lines(file);
  const LineIndex text("key: 1\n");
  const auto edited = [&](Edit edit) { return edit_in_file(edit, text, assembled(), lines); };
  EXPECT_EQ(edited({{1, 1}, {1, 4}, "new"}), (Edit{{7, 3}, {7, 6}, "new"}));
  EXPECT_EQ(edited({{1, 2}, {1, 4}, "new"}), std::nullopt);
  EXPECT_EQ(edited({{1, 1}, {1, 4}, "new:\n  key"}), std::nullopt);
}

TEST(Within, AddsTheOriginOfTheTextAround) {
  const TextOrigin text{.lines = 4, .columns = 2};
  EXPECT_EQ(within(text, {.lines = 1, .columns = 6}).in_file({2, 3}), (Position{7, 11}));
}

}  // namespace
}  // namespace tempo_admission::yaml
