#include "tempo/env/env_output.hpp"

#include <gtest/gtest.h>

#include <string>
#include <vector>

#include "table.hpp"
#include "tempo_admission/yaml/scalar.hpp"

namespace tempo_admission::tempo {
namespace env_output_test {

struct Case {
  std::string_view name;
  std::string_view text;
};

void PrintTo(const Case& one, std::ostream* out) {
  *out << one.text;
}

bool may_open(std::string_view text) {
  Effort effort(UINT64_MAX);
  const auto style = yaml::go_written_style(text);
  const auto written =
      style == yaml::ScalarStyle::double_quoted ? yaml::go_double_quoted(text) : std::string(text);
  return may_open_structure(*read_env_template(written, effort), written, style);
}

using SafeString = TableTest<Case>;

TEST_EACH_ROW(SafeString, StaysOneValue) {
  EXPECT_FALSE(may_open(GetParam().text));
}

ROWS(EnvOutput, SafeString,
     {Case{"reference", "${A}"}, Case{"scheme", "Bearer ${A}"}, Case{"url", "${A}/path?x=${B:-1}"},
      Case{"apostrophe", "it's ${A}"}, Case{"pattern", "${A#[a-z]}"},
      Case{"word_in_front", "a \"${A:-b}"}, Case{"quoted_anyway", "a: ${A:-\"}"},
      Case{"lines", "a\n${A:-\"}"}, Case{"upper", "${A^^}"}},
     [](const auto& info) { return std::string(info.param.name); });

using UnsafeString = TableTest<Case>;

TEST_EACH_ROW(UnsafeString, MayOpenWhatAnotherLineCloses) {
  EXPECT_TRUE(may_open(GetParam().text));
}

ROWS(EnvOutput, UnsafeString,
     {Case{"default_quote", "${A:-\"}"}, Case{"default_apostrophe", "${A:-'}"},
      Case{"bracket", "${A:-[}"}, Case{"brace", "${A:-{}"}, Case{"replacement", "${A/x/\"}"},
      Case{"after_nothing", "${A}\""}, Case{"apostrophe", "${A}'s"},
      Case{"after_a_space", "${A} \"x"}, Case{"after_a_tag", "${A:-!} \"x"},
      Case{"nested", "${A:-${B:-\"}}"}, Case{"after_a_colon", "a${A:-:} \"x"},
      Case{"first_line", "${A:- }\nb"}, Case{"backslash", "${A}\\\"\x01"}},
     [](const auto& info) { return std::string(info.param.name); });

using From = ScalarPiece::From;

struct Scalar {
  std::string_view name;
  std::vector<ScalarPiece> pieces;
  yaml::ScalarStyle style = yaml::ScalarStyle::plain;
  ScalarPlace place = ScalarPlace::block;
};

void PrintTo(const Scalar& one, std::ostream* out) {
  *out << one.name;
}

std::vector<ScalarPiece> with_default(std::string_view text) {
  return {{From::part, ""}, {From::default_value, text}};
}

using KeptScalar = TableTest<Scalar>;

TEST_EACH_ROW(KeptScalar, EndsWhereItDid) {
  EXPECT_FALSE(may_leave_scalar(GetParam().pieces, GetParam().style, GetParam().place));
}

constexpr auto quoted = yaml::ScalarStyle::double_quoted;
constexpr auto single = yaml::ScalarStyle::single_quoted;

ROWS(EnvOutput, KeptScalar,
     {Scalar{"word", with_default("info"), {}, ScalarPlace::flow},
      Scalar{"list_in_a_line", with_default("a:1,b:2")},
      Scalar{"quoted", with_default("\"a, b\""), {}, ScalarPlace::flow},
      Scalar{"list", with_default("[a, b]"), {}, ScalarPlace::flow},
      Scalar{"port", {{From::part, ""}, {From::file, ":3200"}}},
      Scalar{"url", {{From::file, "http://a?b="}, {From::part, ""}, {From::file, "&c"}}},
      Scalar{"brackets_behind_a_word",
             {{From::file, "a "}, {From::part, ""}, {From::file, " [b] \"c\" & d"}}},
      Scalar{"brackets_in_quotes", with_default("[a"), quoted, ScalarPlace::flow},
      Scalar{"escape_in_quotes", with_default("a\\\"b"), quoted},
      Scalar{"written_quote", {{From::file, "it's "}, {From::part, ""}}, single}},
     [](const auto& info) { return std::string(info.param.name); });

using LeftScalar = TableTest<Scalar>;

TEST_EACH_ROW(LeftScalar, MayChangeWhatIsBesideIt) {
  EXPECT_TRUE(may_leave_scalar(GetParam().pieces, GetParam().style, GetParam().place));
}

ROWS(EnvOutput, LeftScalar,
     {Scalar{"next_entry", with_default("info, port: 1"), {}, ScalarPlace::flow},
      Scalar{"end_of_the_block", with_default("a]"), {}, ScalarPlace::flow},
      Scalar{"comment", with_default("a #"), {}, ScalarPlace::flow},
      Scalar{"written_comment", {{From::part, ""}, {From::file, "#"}}, {}, ScalarPlace::flow},
      Scalar{"open_list", with_default("[a")}, Scalar{"anchor", with_default("&a 1")},
      Scalar{"written_quote", {{From::part, ""}, {From::file, "\""}}},
      Scalar{"quoted_part", {{From::part, ""}, {From::part, "\"a, b\""}}, {}, ScalarPlace::flow},
      Scalar{"quote_in_quotes", with_default("\", b: \""), quoted},
      Scalar{"backslash_in_quotes", with_default("a\\"), quoted},
      Scalar{"apostrophe_in_quotes", with_default("', b: '"), single}},
     [](const auto& info) { return std::string(info.param.name); });

}  // namespace env_output_test
}  // namespace tempo_admission::tempo
