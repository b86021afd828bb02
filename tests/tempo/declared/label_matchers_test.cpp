#include "tempo/declared/checks.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"

namespace tempo_admission::tempo {
namespace {

using GoodSelector = TableTest<std::string_view>;

TEST_EACH_ROW(GoodSelector, IsTaken) {
  TenantRegexes regexes;
  const auto checked = check_label_matchers(GetParam(), regexes);
  EXPECT_TRUE(checked) << GetParam() << ": " << checked.error().message;
}

ROWS(Table, GoodSelector,
     {R"({env="dev"})", R"( { env = "dev" , } )", R"({a="1",b!="2",c=~"x|y",d!~".*z"})",
      R"({_a9="\"\\"})", R"({env=""})", R"({env=~"a\\.b"})"});

struct BadSelector {
  std::string_view selector;
  std::string_view error;
};

using BrokenSelector = TableTest<BadSelector>;

TEST_EACH_ROW(BrokenSelector, IsRefusedWithTheReason) {
  TenantRegexes regexes;
  const auto checked = check_label_matchers(GetParam().selector, regexes);
  ASSERT_FALSE(checked) << GetParam().selector;
  EXPECT_EQ(checked.error().message, GetParam().error);
}

ROWS(Table, BrokenSelector,
     {BadSelector{"", "does not start with '{'"}, BadSelector{"env=dev", "does not start with '{'"},
      BadSelector{"{}", "has no matcher: it would match everything"},
      BadSelector{"{", "has a matcher without a label name"},
      BadSelector{R"({="a"})", "has a matcher without a label name"},
      BadSelector{R"({9a="a"})", "has a matcher without a label name"},
      BadSelector{"{a}", "has no operator (=, !=, =~ or !~) after the label a"},
      BadSelector{"{a=b}", "has no quoted value for the label a"},
      BadSelector{R"({a="b)", "has no quoted value for the label a"},
      BadSelector{R"({a="b")", "has no ',' or '}' after a matcher"},
      BadSelector{R"({a="b" c="d"})", "has no ',' or '}' after a matcher"},
      BadSelector{R"({a="b"} x)", "continues after '}'"},
      BadSelector{R"({a=~"("})",
                  "has a regular expression that does not compile for the label a"}});

}  // namespace
}  // namespace tempo_admission::tempo
