#include "tempo/values/values.hpp"

#include <gtest/gtest.h>

#include <string>
#include <string_view>

#include "table.hpp"

namespace tempo_admission::tempo {
namespace {

TEST(TenantRegexes, TellsWhatIsWrongWithOne) {
  TenantRegexes regexes;
  EXPECT_FALSE(regexes.fault_of("api|web.*"));
  EXPECT_EQ(regexes.fault_of("(a"), "missing ): (a");
}

TEST(TenantRegexes, TakesOneThatIsTooLargeToBeCompiled) {
  TenantRegexes regexes;
  EXPECT_FALSE(regexes.fault_of("((\\pL{30}){30})"));
}

TEST(TenantRegexes, LooksAtTenThousandUsualOnes) {
  TenantRegexes regexes;
  for (int i = 0; i < 10'000; ++i) ASSERT_FALSE(regexes.fault_of("/api/.*"));
  EXPECT_TRUE(regexes.fault_of("(a"));
}

TEST(TenantRegexes, LooksAtNoMoreOnceItsBudgetIsSpent) {
  TenantRegexes regexes;
  for (int i = 0; i < 200; ++i)
    ASSERT_FALSE(regexes.fault_of("(\\pL\\pN){490}" + std::to_string(i)));
  EXPECT_FALSE(regexes.fault_of("(a"));
}

TEST(TenantRegexes, CountsARepeatedOneOnce) {
  TenantRegexes regexes;
  for (int i = 0; i < 200; ++i) ASSERT_FALSE(regexes.fault_of("(\\pL\\pN){490}"));
  EXPECT_TRUE(regexes.fault_of("(a"));
}

TEST(TenantRegexes, ChargesTheReviewForCompiling) {
  TenantRegexes regexes;
  Effort effort(1000);
  ASSERT_FALSE(regexes.fault_of("a{500}"));
  regexes.charge(effort);
  EXPECT_TRUE(effort.is_spent());
}

// RE2 would parse 20,000 Unicode classes into half a gigabyte before it refuses them.
TEST(TenantRegexes, ChargesUnicodeClassesBeforeTheyAreParsed) {
  std::string pattern;
  for (int i = 0; i < 20'000; ++i) pattern += "\\pL";
  TenantRegexes regexes;
  EXPECT_FALSE(regexes.fault_of(pattern));
  EXPECT_FALSE(regexes.fault_of("(a")) << "the budget is spent";
}

}  // namespace

namespace {

struct GoRegexCase {
  std::string_view go;
  std::string_view re2;
};

using GoRegex = TableTest<GoRegexCase>;

TEST_EACH_ROW(GoRegex, IsWrittenForRe2) {
  EXPECT_EQ(for_re2(GetParam().go), GetParam().re2);
}

ROWS(Patterns, GoRegex,
     {GoRegexCase{"", ""},
      GoRegexCase{"a(b|c)*", "a(b|c)*"},
      GoRegexCase{"(?<name>x)(?P<name>y)", "(?:x)(?:y)"},
      GoRegexCase{"(?<n>?)", "(?:?)"},
      GoRegexCase{"(?<a-b>x)", "(?P<>a-b>x)"},
      GoRegexCase{"(?P<\xC3\xA9>x)", "(?P<>\xC3\xA9>x)"},
      GoRegexCase{"(?<open", "(?P<>open"},
      GoRegexCase{"\\C", "\\i"},
      GoRegexCase{"\\\\C", "\\\\C"},
      GoRegexCase{"[(?<n>]", "[(?<n>]"},
      GoRegexCase{"[](?<n>]", "[](?<n>]"},
      GoRegexCase{"[^](?<n>]", "[^](?<n>]"},
      GoRegexCase{"[[:alpha:](?<n>]", "[[:alpha:](?<n>]"},
      GoRegexCase{"[[:alpha](?<n>x)", "[[:alpha](?:x)"},
      GoRegexCase{"[\\](?<n>]", "[\\](?<n>]"},
      GoRegexCase{"\\Q(?<n>\\E(?<n>x)", "\\Q(?<n>\\E(?:x)"},
      GoRegexCase{"\\Q(?<n>", "\\Q(?<n>"},
      GoRegexCase{"\\pl\\PL", "\\p{L}\\P{L}"},
      GoRegexCase{"\\p{GREEK}", "\\p{Greek}"},
      GoRegexCase{"[\\p{^lowercase-letter}]", "[\\p{^Ll}]"},
      GoRegexCase{"\\p{Old_Italic}", "\\p{Olditalic}"},
      GoRegexCase{"\\p{Any}", "\\p{Any}"},
      GoRegexCase{"\\p{open", "\\p{open"},
      GoRegexCase{"\\p", "\\p"},
      GoRegexCase{"\\", "\\"}});

}  // namespace

}  // namespace tempo_admission::tempo
