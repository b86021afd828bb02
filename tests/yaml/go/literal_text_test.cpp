#include "yaml/go/go_string.hpp"

#include <gtest/gtest.h>

#include "table.hpp"

namespace tempo_admission::yaml {
namespace {

struct TroubleCase {
  std::string_view text;
  LiteralTrouble trouble;
};

using LiteralText = TableTest<TroubleCase>;

TEST_EACH_ROW(LiteralText, IsJudgedByHowV3WritesIt) {
  EXPECT_EQ(literal_trouble(GetParam().text), GetParam().trouble);
}

ROWS(Texts, LiteralText,
     {TroubleCase{"", LiteralTrouble::none}, TroubleCase{"a\nb", LiteralTrouble::none},
      TroubleCase{"\ta", LiteralTrouble::none}, TroubleCase{"\ta\n", LiteralTrouble::always},
      TroubleCase{"a\n\tb", LiteralTrouble::none}, TroubleCase{" a\n", LiteralTrouble::by_position},
      TroubleCase{"\n a", LiteralTrouble::by_position},
      TroubleCase{"  a\n  b", LiteralTrouble::none},
      TroubleCase{"  a\n b", LiteralTrouble::by_position},
      TroubleCase{"\n\n", LiteralTrouble::none}, TroubleCase{" a\n ", LiteralTrouble::none},
      TroubleCase{" a \nb", LiteralTrouble::none}, TroubleCase{" a\n\x07", LiteralTrouble::none},
      TroubleCase{" \xF0\x9F\x98\x80\n", LiteralTrouble::none},
      TroubleCase{"\xE2\x80\xA8"
                  "a\n",
                  LiteralTrouble::by_position}});

struct IndentCase {
  std::string_view yaml;
  bool is_readable;
};

using IndentedLiteral = TableTest<IndentCase>;

TEST_EACH_ROW(IndentedLiteral, IsReadBackInSomeColumnsOnly) {
  const GoDocument generic = read_as_go(GetParam().yaml);
  EXPECT_EQ(generic.outcome() == GoOutcome::accepted, GetParam().is_readable) << GetParam().yaml;
}

ROWS(Places, IndentedLiteral,
     {IndentCase{"a: \" x\\n\"", true}, IndentCase{"\" x\\n\": a", true},
      IndentCase{"a: {b: {c: \" x\\n\"}}", true}, IndentCase{"a: [\" x\\n\"]", false},
      IndentCase{"a: \"\\tx\\n\"", false},
      IndentCase{"2024-01-01: \"\\tx\\n\"\n<<: {2024-01-01: y}", true},
      IndentCase{"a: [{b: \" x\\n\"}]", false}, IndentCase{"a: [[{b: \" x\\n\"}]]", true},
      IndentCase{"a: [!other \" x\\n\"]", false}, IndentCase{"a: [!!binary IHgK]", false},
      IndentCase{"a: [{b: {c: \" x\\n\"}}]", true}});

}  // namespace
}  // namespace tempo_admission::yaml
