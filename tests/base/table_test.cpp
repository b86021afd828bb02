// The tables of all unit tests rest on tests/table.hpp, which must lose no row in silence.
#include "table.hpp"

#include <gtest/gtest.h>

#include <stdexcept>
#include <string>
#include <vector>

namespace tempo_admission::table {
namespace {

std::string own_text(const testing::TestParamInfo<std::string>& row) {
  return row.param;
}

class RowOfATable : public TableTest<std::string> {
 protected:
  const std::string row_at_construction_ = GetParam();
};

TEST_EACH_ROW(RowOfATable, IsTheOneInTheName) {
  EXPECT_EQ(testing::UnitTest::GetInstance()->current_test_info()->name(),
            "IsTheOneInTheName/" + GetParam());
}

TEST_EACH_ROW(RowOfATable, IsKnownToTheConstructor) {
  EXPECT_EQ(row_at_construction_, GetParam());
}

ROWS(Numbered, RowOfATable, {"0", "1", "2"});
ROWS(Named, RowOfATable, std::vector<std::string>{"first", "second"}, own_text);

int tests_in_suite(const std::string& name) {
  const testing::UnitTest& program = *testing::UnitTest::GetInstance();
  for (int index = 0; index < program.total_test_suite_count(); ++index) {
    const testing::TestSuite& suite = *program.GetTestSuite(index);
    if (suite.name() == name) return suite.total_test_count();
  }
  return 0;
}

TEST(Tables, PairEachTestWithEachRow) {
  EXPECT_EQ(tests_in_suite("Numbered/RowOfATable"), 2 * 3);
  EXPECT_EQ(tests_in_suite("Named/RowOfATable"), 2 * 2);
}

std::string refusal(const std::vector<TestDefinition>& tests, const RowsDefinition& rows) {
  try {
    register_tests(tests, {rows});
  } catch (const std::logic_error& error) {
    return error.what();
  }
  return "";
}

constexpr TestDefinition any_test{{"a.cpp", 1, "Times"}, "AreRead", nullptr};
constexpr Origin below_the_test{"a.cpp", 2, "Times"};

TEST(Tables, RefuseATestWithoutRows) {
  const auto no_rows = [] { return std::vector<NamedRow>(); };
  EXPECT_EQ(refusal({any_test}, {below_the_test, "", no_rows}), "a.cpp:2: Times has no rows");
  for (const Origin elsewhere : {Origin{"b.cpp", 2, "Times"}, Origin{"a.cpp", 2, "Dates"}})
    EXPECT_EQ(refusal({any_test}, {elsewhere, "", no_rows}), "a.cpp:1: Times has no rows");
}

TEST(Tables, RefuseRowsWithoutATest) {
  EXPECT_EQ(refusal({}, {below_the_test, "", nullptr}), "a.cpp:2: Times has no test");
}

TEST(Tables, RefuseANameThatDoesNotSelectOneRow) {
  const auto twins = [] { return named_rows<std::string>({"a", "a"}, own_text); };
  const auto hyphen = [] { return named_rows<std::string>({"a-b"}, own_text); };
  EXPECT_EQ(refusal({any_test}, {below_the_test, "", twins}), "a.cpp:2: Times has two rows 'a'");
  EXPECT_EQ(refusal({any_test}, {below_the_test, "", hyphen}),
            "a.cpp:2: Times cannot name a row 'a-b'");
}

}  // namespace
}  // namespace tempo_admission::table
