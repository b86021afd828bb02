#include "table.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <any>
#include <cctype>
#include <set>
#include <stdexcept>
#include <string>
#include <string_view>
#include <vector>

namespace tempo_admission::table {
namespace {

// Other files add to these while the program starts, so they must need no constructor to run.
constinit std::vector<TestDefinition> enrolled_tests;
constinit std::vector<RowsDefinition> enrolled_tables;

const std::any* row_of_running_test = nullptr;

[[noreturn]] void refuse(const Origin& origin, const std::string& fault) {
  throw std::logic_error(std::string(origin.file) + ":" + std::to_string(origin.line) + ": " +
                         origin.fixture + " " + fault);
}

bool belong_together(const TestDefinition& test, const RowsDefinition& table) {
  return std::string_view(test.origin.fixture) == table.origin.fixture &&
         std::string_view(test.origin.file) == table.origin.file;
}

void require_a_table(const TestDefinition& test, const std::vector<RowsDefinition>& tables) {
  for (const RowsDefinition& table : tables)
    if (belong_together(test, table)) return;
  refuse(test.origin, "has no rows");
}

void require_a_test(const RowsDefinition& table, const std::vector<TestDefinition>& tests) {
  for (const TestDefinition& test : tests)
    if (belong_together(test, table)) return;
  refuse(table.origin, "has no test");
}

// Other characters have a meaning in --gtest_filter, by which ctest runs a single test.
bool is_valid_name(std::string_view name) {
  const auto is_allowed = [](unsigned char c) { return std::isalnum(c) != 0 || c == '_'; };
  return !name.empty() && std::ranges::all_of(name, is_allowed);
}

std::vector<NamedRow> checked_rows(const RowsDefinition& table) {
  std::vector<NamedRow> rows = table.create();
  if (rows.empty()) refuse(table.origin, "has no rows");
  std::set<std::string_view> names;
  for (const NamedRow& row : rows) {
    if (!is_valid_name(row.name)) refuse(table.origin, "cannot name a row '" + row.name + "'");
    if (!names.insert(row.name).second) refuse(table.origin, "has two rows '" + row.name + "'");
  }
  return rows;
}

void register_test(const std::string& prefix, const TestDefinition& test, const NamedRow& row) {
  const std::string suite = (prefix.empty() ? "" : prefix + "/") + test.origin.fixture;
  const std::string name = std::string(test.name) + "/" + row.name;
  testing::RegisterTest(suite.c_str(), name.c_str(), nullptr, row.printed.c_str(), test.origin.file,
                        test.origin.line, [create = test.create, value = row.value] {
                          row_of_running_test = &value;
                          return create();
                        });
}

}  // namespace

Enrolment::Enrolment(const TestDefinition& test) {
  enrolled_tests.push_back(test);
}

Enrolment::Enrolment(const RowsDefinition& rows) {
  enrolled_tables.push_back(rows);
}

void register_tests() {
  register_tests(enrolled_tests, enrolled_tables);
}

void register_tests(const std::vector<TestDefinition>& tests,
                    const std::vector<RowsDefinition>& tables) {
  for (const TestDefinition& test : tests) require_a_table(test, tables);
  for (const RowsDefinition& table : tables) {
    require_a_test(table, tests);
    const std::vector<NamedRow> rows = checked_rows(table);
    for (const TestDefinition& test : tests) {
      if (!belong_together(test, table)) continue;
      for (const NamedRow& row : rows) register_test(table.prefix, test, row);
    }
  }
}

const std::any& current_row() {
  return *row_of_running_test;
}

}  // namespace tempo_admission::table
