// Runs a test once for each row of a table.
//
//   using BadTime = TableTest<std::string_view>;
//   TEST_EACH_ROW(BadTime, IsRefused) { EXPECT_FALSE(parse_time(GetParam())); }
//   ROWS(Dates, BadTime, {"2026-13-01", "2026-02-30"});
//
// This gives the tests Dates/BadTime.IsRefused/0 and /1, as GoogleTest's TEST_P would. TEST_P
// instantiates some hundred functions for each type of row, which is slow to compile. Here the rows
// are kept in a std::any, so the code that registers them is compiled once.
#pragma once

#include <gtest/gtest.h>

#include <any>
#include <initializer_list>
#include <string>
#include <vector>

namespace tempo_admission {
namespace table {

// Tests and rows belong together if they name the same fixture in the same file.
struct Origin {
  const char* file;
  int line;
  const char* fixture;
};

struct TestDefinition {
  Origin origin;
  const char* name;
  testing::Test* (*create)();
};

struct NamedRow {
  std::string name;
  std::string printed;
  std::any value;
};

struct RowsDefinition {
  Origin origin;
  const char* prefix;
  // This is called from main(), so a row may use the static objects of other files.
  std::vector<NamedRow> (*create)();
};

// Constructing one of these makes a definition known to register_tests().
struct Enrolment {
  explicit Enrolment(const TestDefinition& test);
  explicit Enrolment(const RowsDefinition& rows);
};

// Gives GoogleTest a test for each pair of a test and a row. It throws std::logic_error, with the
// place, if a test has no rows, rows have no test, or a row's name is invalid or taken.
void register_tests();
void register_tests(const std::vector<TestDefinition>& tests,
                    const std::vector<RowsDefinition>& tables);

const std::any& current_row();

struct ByIndex {
  std::string operator()(const auto& row) const { return std::to_string(row.index); }
};

template <typename Row, typename Range = std::initializer_list<Row>, typename Namer = ByIndex>
std::vector<NamedRow> named_rows(const Range& rows, Namer name_of = {}) {
  std::vector<NamedRow> named;
  for (const Row& row : rows) {
    const std::string name = name_of(testing::TestParamInfo<Row>(row, named.size()));
    named.push_back({name, testing::PrintToString(row), row});
  }
  return named;
}

}  // namespace table

// A fixture may derive from this, and read the row in its constructor.
template <typename Row>
class TableTest : public testing::Test {
 public:
  using ParamType = Row;

  // NOLINTNEXTLINE(readability-identifier-naming): The name is GoogleTest's.
  static const Row& GetParam() { return std::any_cast<const Row&>(table::current_row()); }

 private:
  // Nothing calls the hooks of a suite. They are final here, so a fixture that has one fails to
  // compile.
  virtual void SetUpTestSuite() final {}     // NOLINT(readability-identifier-naming)
  virtual void TearDownTestSuite() final {}  // NOLINT(readability-identifier-naming)
};

}  // namespace tempo_admission

#define TEST_EACH_ROW(Fixture, Name)                                        \
  class Fixture##_##Name##_Test : public Fixture {                          \
    void TestBody() override;                                               \
  };                                                                        \
  const ::tempo_admission::table::Enrolment Fixture##_##Name##_enrolment(   \
      ::tempo_admission::table::TestDefinition{                             \
          {__FILE__, __LINE__, #Fixture}, #Name, []() -> ::testing::Test* { \
            return new Fixture##_##Name##_Test;                             \
          }});                                                              \
  void Fixture##_##Name##_Test::TestBody()

// The rows are a list in braces or a range. A function may follow them that names a row, given its
// testing::TestParamInfo. The prefix may be empty.
#define ROWS(Prefix, Fixture, ...)                                                        \
  const ::tempo_admission::table::Enrolment Prefix##Fixture##_rows(                       \
      ::tempo_admission::table::RowsDefinition{                                           \
          {__FILE__, __LINE__, #Fixture}, #Prefix, [] {                                   \
            return ::tempo_admission::table::named_rows<Fixture::ParamType>(__VA_ARGS__); \
          }})
