#include "tempo_admission/yaml/scalar.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"

namespace tempo_admission::yaml {
namespace go_string_test {

struct Case {
  std::string_view name;
  std::string_view text;
  ScalarStyle style;
};

void PrintTo(const Case& one, std::ostream* out) {
  *out << one.text;
}

using WrittenStyle = TableTest<Case>;

TEST_EACH_ROW(WrittenStyle, IsTheOneOfGoYaml) {
  EXPECT_EQ(go_written_style(GetParam().text), GetParam().style);
}

ROWS(GoString, WrittenStyle,
     {Case{"plain", "Bearer ${A}", ScalarStyle::plain},
      Case{"quote_inside", "${A:-\"}", ScalarStyle::plain},
      Case{"colon", "a: ${A}", ScalarStyle::single_quoted},
      Case{"colon_inside", "a:${A}", ScalarStyle::plain},
      Case{"comment", "${A} #b", ScalarStyle::single_quoted},
      Case{"hash_inside", "${A}#b", ScalarStyle::plain},
      Case{"bracket", "[${A}", ScalarStyle::single_quoted},
      Case{"dash", "- $", ScalarStyle::single_quoted},
      Case{"document", "---$", ScalarStyle::single_quoted},
      Case{"space", "${A} ", ScalarStyle::single_quoted},
      Case{"tab", "a\t$", ScalarStyle::double_quoted},
      Case{"control", "\x01$", ScalarStyle::double_quoted},
      Case{"emoji", "😀$", ScalarStyle::double_quoted}, Case{"letter", "é$", ScalarStyle::plain},
      Case{"lines", "$a\nb", ScalarStyle::literal},
      Case{"lines_and_space", "$a \nb", ScalarStyle::double_quoted},
      Case{"separator", "$\u2028a", ScalarStyle::single_quoted}},
     [](const auto& info) { return std::string(info.param.name); });

TEST(GoString, EscapesWhatGoYamlDoes) {
  EXPECT_EQ(go_double_quoted("a\\\"\x01\t😀é"), R"(a\\\"\x01\t\U0001F600é)");
  EXPECT_EQ(go_double_quoted("\uFEFF$"), R"(\uFEFF\x24)");
}

TEST(GoString, ReadsBackWhatItWrote) {
  for (const std::string text : {"", "a\\b\"c", "\x01\x7F\u0085\u2028 é 😀\n\t", "\uFEFFab"})
    EXPECT_EQ(read_double_quoted(go_double_quoted(text)), text);
}

TEST(GoString, RefusesABadEscapeAndAnEarlyEnd) {
  EXPECT_EQ(read_double_quoted(R"(\q)"), std::nullopt);
  EXPECT_EQ(read_double_quoted(R"(\/)"), std::nullopt);  // which v3 knows
  EXPECT_EQ(read_double_quoted(R"(\xG0)"), std::nullopt);
  EXPECT_EQ(read_double_quoted(R"(a\)"), std::nullopt);
  EXPECT_EQ(read_double_quoted(R"(\\" b)"), std::nullopt);
}

}  // namespace go_string_test
}  // namespace tempo_admission::yaml
