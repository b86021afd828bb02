#include "yaml/reading/fault.hpp"

#include <gtest/gtest.h>

#include <string_view>

#include "table.hpp"
#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::yaml::fault_test {
namespace {

struct FaultCase {
  std::string_view yaml;
  std::string_view code;
  Position position;
};

using ReadFault = TableTest<FaultCase>;

TEST_EACH_ROW(ReadFault, HasACodeAndAPosition) {
  const auto document = read(GetParam().yaml);
  ASSERT_FALSE(document);
  const Diagnostic& fault = document.error();
  EXPECT_EQ(fault.code, GetParam().code);
  EXPECT_EQ(fault.position, GetParam().position);
  EXPECT_FALSE(fault.message.empty());
  EXPECT_TRUE(fault.tempo_rejects);
}

ROWS(Faults, ReadFault,
     {FaultCase{"a: b: c\n", "yaml/syntax", {1, 5}},
      FaultCase{"a: 1\n b: 2\n", "yaml/syntax", {2, 3}},
      FaultCase{"a: [1, 2\n", "yaml/syntax", {2, 1}},
      FaultCase{"a:\n\tb: 1\n", "yaml/syntax", {2, 1}}, FaultCase{"a: 'x\n", "yaml/syntax", {2, 1}},
      FaultCase{"\xC3\xA4: \"\\q\"\n", "yaml/syntax", {1, 5}},
      FaultCase{"a: *x\n", "yaml/unknown-anchor", {1, 4}},
      FaultCase{"a: &x [*x]\n", "yaml/alias-cycle", {1, 8}},
      FaultCase{"a: t\xE4m\n", "yaml/encoding", {1, 5}},
      FaultCase{"a: x\n# \xC3", "yaml/encoding", {2, 3}},
      FaultCase{"a: \x07\n", "yaml/control-character", {1, 4}},
      FaultCase{std::string_view("a: x\0\n", 6), "yaml/control-character", {1, 5}}});

TEST(SyntaxFault, IsOursWhereLibyamlsWordsAreKnown) {
  const auto fault = syntax_fault({.problem = "could not find expected ':'"}, "a", {1, 1});
  EXPECT_EQ(fault.message, "missing ':' after this key");
  EXPECT_FALSE(fault.hint.empty());
}

TEST(SyntaxFault, QuotesLibyamlWhereTheyAreNot) {
  const auto fault = syntax_fault({.problem = "something new"}, "a", {1, 1});
  EXPECT_EQ(fault.message, "invalid YAML");
  EXPECT_EQ(fault.hint, "something new");
}

TEST(SyntaxFault, NamesATabThatStartsALine) {
  const ReaderFault start{.problem = "found character that cannot start any token", .offset = 3};
  EXPECT_EQ(syntax_fault(start, "a:\n\tb", {2, 1}).message, "tabs cannot be used for indentation");
  EXPECT_EQ(syntax_fault(start, "a: @b", {1, 4}).message,
            "a value cannot start with this character");
}

}  // namespace
}  // namespace tempo_admission::yaml::fault_test
