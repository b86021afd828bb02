#include <gtest/gtest.h>

#include <algorithm>
#include <string>

#include "tempo/config/rules/warned.hpp"

namespace tempo_admission::tempo::column_rules_test {
namespace {

std::string columns(const std::string& list, Version version = Version::v3_0) {
  return warned("storage: {trace: {block: {parquet_dedicated_columns: " + list + "}}}\n", version);
}

constexpr const char* url = "{name: url, type: string, scope: span}";

TEST(ConfigColumnRules, TakeGoodColumns) {
  EXPECT_EQ(columns("[" + std::string(url) + "]"), "");
  EXPECT_EQ(columns("[{name: a, type: int, scope: event}]"), "");
}

TEST(ConfigColumnRules, StopAtTheFirstBadOneSince2_10) {
  EXPECT_EQ(columns("[{type: int}, {type: string}]"),
            "1:55 config/dedicated-column storage.trace.block.parquet_dedicated_columns[0]: "
            "dedicated column must have a name: the storage would not start; for example {name: "
            "http.url, type: string, scope: span}\n");
}

TEST(ConfigColumnRules, LookAtEachBefore2_10) {
  const auto lines = columns("[{name: a}, {name: a, type: int, scope: span}]", Version::v2_8);
  EXPECT_EQ(std::count(lines.begin(), lines.end(), '\n'), 2);
  EXPECT_NE(lines.find("'a' has an unknown type 'int'; expected string"), std::string::npos);
}

TEST(ConfigColumnRules, RefuseAColumnTwice) {
  const std::string twice = "[" + std::string(url) + ", " + url + "]";
  EXPECT_NE(columns(twice).find("'url' occurs twice"), std::string::npos);
}

TEST(ConfigColumnRules, CountColumns) {
  std::string list;
  for (const char name : std::string("abcdefghijk"))
    list +=
        std::string(list.empty() ? "[" : ", ") + "{name: " + name + ", type: string, scope: span}";
  EXPECT_NE(columns(list + "]", Version::v2_10).find("too many 'string' columns"),
            std::string::npos);
  EXPECT_EQ(columns(list + "]"), "");
}

}  // namespace
}  // namespace tempo_admission::tempo::column_rules_test
