#include "tempo_admission/yaml/value.hpp"

#include <gtest/gtest.h>

#include <optional>
#include <string>
#include <vector>

#include "table.hpp"

namespace tempo_admission::yaml::value_test {
namespace {

struct Read {
  Document document;
  Result<Value, Diagnostic> value;
};

// `text` must outlive the result.
Read read_value(const std::string& text) {
  auto document = read(text);
  auto value = to_value(document->root());
  return {*std::move(document), std::move(value)};
}

struct Keys {
  const char* yaml;
  std::vector<std::string> keys;
};

using KeysAsText = TableTest<Keys>;

TEST_EACH_ROW(KeysAsText, AreWhatJsonHolds) {
  const std::string text = GetParam().yaml;
  const auto read = read_value(text);
  ASSERT_TRUE(read.value.has_value()) << read.value.error().message;
  std::vector<std::string> keys;
  for (const Member& member : read.value->members) keys.push_back(member.key);
  EXPECT_EQ(keys, GetParam().keys);
}

ROWS(Table, KeysAsText,
     {Keys{"no: 1\n010: 1\n1.10: 1\n", {"false", "8", "1.1"}},
      Keys{"1e5: 1\n1e21: 1\n.inf: 1\n", {"100000", "1e+21", ".inf"}},
      Keys{"2024-01-01: 1\n'no': 1\n", {"2024-01-01", "no"}},
      Keys{"b: 1\na: 1\nb: 2\n", {"b", "a"}}});

struct Lost {
  const char* yaml;
  std::optional<Loss> loss;
  Position lost;
};

using LostValues = TableTest<Lost>;

TEST_EACH_ROW(LostValues, AreRemembered) {
  const std::string text = GetParam().yaml;
  const auto read = read_value(text);
  ASSERT_TRUE(read.value.has_value()) << read.value.error().message;
  const Member& last = read.value->members.back();
  ASSERT_EQ(last.lost.size(), GetParam().loss ? 1U : 0U);
  for (const LostEntry& lost : last.lost) {
    EXPECT_EQ(lost.loss, GetParam().loss);
    EXPECT_EQ(lost.key.position(), GetParam().lost);
  }
}

ROWS(Table, LostValues,
     {Lost{"a: 1\na: 2\n", Loss::replaced, {1, 1}}, Lost{"a: 1\n'a': 2\n", Loss::replaced, {1, 1}},
      Lost{"1: 1\n'1': 2\n", Loss::either, {1, 1}},
      Lost{"a: 1\n<<: {a: 2}\n", Loss::merged, {1, 1}},
      Lost{"<<: {a: 2}\na: 1\n", std::nullopt, {}},
      Lost{"<<: [{a: 2}, {a: 3}]\n", std::nullopt, {}}, Lost{"a: 1\n", std::nullopt, {}}});

using NotAKey = TableTest<const char*>;

TEST_EACH_ROW(NotAKey, IsSaidWithItsPlace) {
  const std::string text = GetParam();
  const auto read = read_value(text);
  ASSERT_FALSE(read.value.has_value());
  EXPECT_EQ(read.value.error().position, (Position{1, 1}));
}

ROWS(Table, NotAKey, {"~: 1\n", "18446744073709551615: 1\n", "[a]: 1\n"});

TEST(FindMember, LooksOnlyIntoMappings) {
  const std::string text = "a: [b]\n";
  const auto read = read_value(text);
  ASSERT_NE(find_member(*read.value, "a"), nullptr);
  EXPECT_EQ(find_member(*find_member(*read.value, "a"), "b"), nullptr);
}

TEST(ToValue, RefusesInfinityOnlyWhereItIsLeft) {
  EXPECT_FALSE(read_value("a: [.inf]\n").value);
  EXPECT_TRUE(read_value("<<: {1: .nan}\n0x1: 2\n").value);
  EXPECT_TRUE(read_value("a: .inf\na: 1\n").value);
}

}  // namespace
}  // namespace tempo_admission::yaml::value_test
