#include "tempo/env/env_template.hpp"

#include <gtest/gtest.h>

#include <random>
#include <string>

#include "table.hpp"

namespace tempo_admission::tempo {
namespace env_template_test {

EnvTemplate read_text(std::string_view text) {
  Effort effort(UINT64_MAX);
  return *read_env_template(text, effort);
}

struct Case {
  std::string_view name;
  std::string_view text;
};

void PrintTo(const Case& one, std::ostream* out) {
  *out << one.text;
}

using WholeReference = TableTest<Case>;

TEST_EACH_ROW(WholeReference, IsOnePart) {
  const auto text = GetParam().text;
  const auto read = read_text(text);
  ASSERT_FALSE(read.fault);
  ASSERT_FALSE(read.parts.empty());
  EXPECT_TRUE(read.parts[0].is_reference);
  EXPECT_EQ(read.parts[0].begin, 0U);
  EXPECT_EQ(read.parts[0].end, text.size());
}

ROWS(EnvTemplate, WholeReference,
     {Case{"name", "${A}"},
      Case{"underscore", "${_}"},
      Case{"digit", "${1A}"},
      Case{"letters", "${é日}"},
      Case{"default_value", "${A:-b c}"},
      Case{"assigned", "${A:=b}"},
      Case{"alternative", "${A:+b}"},
      Case{"required", "${A:?b}"},
      Case{"equal", "${A=b}"},
      Case{"empty", "${A:-}"},
      Case{"length", "${#A}"},
      Case{"lower", "${A,,}"},
      Case{"upper", "${A^}"},
      Case{"from", "${A:1}"},
      Case{"part", "${A:1:2}"},
      Case{"prefix", "${A##x}"},
      Case{"suffix", "${A%x}"},
      Case{"replaced", "${A/x/y}"},
      Case{"all_replaced", "${A//x/}"},
      Case{"escaped", "${A/\\//y}"},
      Case{"nested", "${A:-x${B:-${C}}y}"},
      Case{"lines", "${A:-x\ny}"},
      Case{"brace_in_a_pattern", "${A/}/x}"}},
     [](const auto& info) { return std::string(info.param.name); });

struct Bad {
  std::string_view name;
  std::string_view text;
  std::size_t reference;
  std::size_t offset;
  bool is_at_end;
};

void PrintTo(const Bad& one, std::ostream* out) {
  *out << one.text;
}

using MalformedReference = TableTest<Bad>;

TEST_EACH_ROW(MalformedReference, IsAFaultAtItsStart) {
  const auto& expected = GetParam();
  const auto read = read_text(expected.text);
  ASSERT_TRUE(read.fault);
  EXPECT_EQ(read.fault->reference, expected.reference);
  EXPECT_EQ(read.fault->offset, expected.offset);
  EXPECT_EQ(read.fault->is_at_end, expected.is_at_end);
}

ROWS(EnvTemplate, MalformedReference,
     {Bad{"dash", "a ${TEAM-A_TOKEN}", 2, 8, false}, Bad{"dot", "${A.B}", 0, 3, false},
      Bad{"nothing", "${}", 0, 2, false}, Bad{"open", "x${A", 1, 4, true},
      Bad{"open_in_a_line", "${A\n", 0, 3, false}, Bad{"space", "${ A}", 0, 2, false},
      Bad{"open_default", "${A:-b", 0, 6, true}, Bad{"no_pattern", "${A#}", 0, 4, false},
      Bad{"no_slash", "${A/b}", 0, 6, true}, Bad{"nested", "${A:-${B.C}}", 0, 8, false},
      Bad{"quirk", "${A:é}", 0, 2, false}, Bad{"two_arguments", "${A#b${C}}", 0, 5, false},
      Bad{"casing", "${A,,,}", 0, 5, false},
      Bad{"zero", std::string_view("${A\0}", 5), 0, 3, false}},
     [](const auto& info) { return std::string(info.param.name); });

TEST(EnvTemplate, LosesEscapesEverywhere) {
  const std::string_view text = R"(a\\b \/ $$ \n $a \\\\)";
  const auto read = read_text(text);
  ASSERT_FALSE(read.fault);
  EXPECT_FALSE(read.has_references());
  EXPECT_EQ(read.unescaped(text), R"(a\b / $ \n $a \\)");
}

TEST(EnvTemplate, ReadsADoubledDollarAsOneAndNoReference) {
  const std::string_view text = "$${A}";
  const auto read = read_text(text);
  EXPECT_FALSE(read.has_references());
  EXPECT_EQ(read.unescaped(text), "${A}");
  EXPECT_TRUE(read_text("$$${A}").has_references());
}

TEST(EnvTemplate, EndsAtAZeroByte) {
  const std::string_view text("a: b\0${}", 8);
  const auto read = read_text(text);
  ASSERT_FALSE(read.fault);
  EXPECT_EQ(read.unescaped(text), "a: b");
}

TEST(EnvTemplate, KeepsArgumentsBelowTheirReference) {
  const auto read = read_text("x${A:-y${B}z}");
  ASSERT_EQ(read.parts.size(), 5U);
  EXPECT_EQ(read.parts[1].name, "A");
  EXPECT_EQ(read.parts[1].function, ":-");
  EXPECT_EQ(read.parts[1].argument_count, 3U);
  EXPECT_EQ(read.parts[3].name, "B");
  EXPECT_EQ(read.parts[3].parent, 1U);
  EXPECT_EQ(read.parts[4].argument, 2U);
}

TEST(EnvTemplate, KnowsThatANegativeLengthPanics) {
  const auto crash = [](std::string_view text) { return env_crash(read_text(text), 0, text); };
  EXPECT_EQ(crash("${A:0:-1}"), EnvCrash::always);
  EXPECT_EQ(crash("${A:1:9223372036854775807}"), EnvCrash::always);
  EXPECT_EQ(crash("${A:2:-1}"), EnvCrash::if_long);
  EXPECT_EQ(crash("${A:0:1}"), EnvCrash::never);
  EXPECT_EQ(crash("${A:x:-1}"), EnvCrash::never);
  EXPECT_EQ(crash("${A: -1}"), EnvCrash::never);
  EXPECT_EQ(crash("${A:0:${B}}"), EnvCrash::never);
}

TEST(EnvTemplate, StopsWhenTheEffortIsSpent) {
  Effort effort(1);
  EXPECT_FALSE(read_env_template("${A} and more text than one step pays for", effort));
  EXPECT_TRUE(effort.is_spent());
}

TEST(EnvTemplate, ReadsDeepNestsWithoutRecursion) {
  std::string text;
  constexpr std::size_t depth = 200'000;
  for (std::size_t i = 0; i < depth; ++i) text += "${A:-";
  EXPECT_TRUE(read_text(text).fault->is_at_end);
  text.append(depth, '}');
  const auto read = read_text(text);
  EXPECT_FALSE(read.fault);
  EXPECT_EQ(read.parts.size(), depth);
}

// Parts are in order and inside their reference, whatever the text.
TEST(EnvTemplate, HoldsTogetherForAnyText) {
  std::mt19937 random(7);
  constexpr std::string_view alphabet = "$${{}}AB_:-=+?/\\#%,^ 1\n";
  for (int round = 0; round < 20'000; ++round) {
    std::string text;
    for (auto length = random() % 24; length > 0; --length)
      text += alphabet[random() % alphabet.size()];
    const auto read = read_text(text);
    std::size_t last = 0;
    for (const auto& part : read.parts) {
      ASSERT_LE(last, part.begin) << text;
      ASSERT_LE(part.begin, part.end) << text;
      ASSERT_LE(part.end, text.size()) << text;
      if (part.parent != EnvPart::no_parent) {
        const auto& outer = read.parts[part.parent];
        ASSERT_TRUE(outer.is_reference && outer.begin < part.begin && part.end < outer.end) << text;
      }
      last = part.begin;
    }
    ASSERT_EQ(read.fault.has_value(), read.fault && read.fault->reference < text.size()) << text;
  }
}

using LiteralReference = TableTest<Case>;

TEST_EACH_ROW(LiteralReference, KeepsItsEscapes) {
  const auto text = GetParam().text;
  auto read = read_text(text);
  read.keep_literal_references(text);
  EXPECT_EQ(read.unescaped(text), text);
}

ROWS(EnvTemplate, LiteralReference,
     {Case{"one", "$${A}"}, Case{"two", "$$$${A}"}, Case{"open", "$${"},
      Case{"beside_a_reference", "$${A}${A}"}},
     [](const auto& info) { return std::string(info.param.name); });

TEST(EnvTemplate, KeepsNoOtherEscape) {
  const std::string_view text = R"($$A a$$ $$${A} \\{ $${A} $$)";
  auto read = read_text(text);
  read.keep_literal_references(text);
  EXPECT_EQ(read.unescaped(text), R"($A a$ $${A} \{ $${A} $)");
}

}  // namespace env_template_test
}  // namespace tempo_admission::tempo
