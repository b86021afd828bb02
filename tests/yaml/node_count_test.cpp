#include "tempo_admission/yaml/node_count.hpp"

#include <gtest/gtest.h>

#include <array>
#include <cstddef>
#include <optional>
#include <random>
#include <string>
#include <string_view>

#include "tempo_admission/yaml/document.hpp"

namespace tempo_admission::yaml::node_count_test {
namespace {

// nullopt if the text is not valid.
std::optional<std::size_t> parsed_nodes(const std::string& text) {
  const auto documents = read_all(text, {});
  if (!documents) return std::nullopt;
  std::size_t nodes = 0;
  for (const Document& document : *documents) nodes += document.node_count();
  return nodes;
}

TEST(NodeCount, IsExactForWhatPeopleAndProgramsWrite) {
  for (const std::string text :
       {"a: 1\nb:\n  - c: x, y\n    d:\n  - - 2\n", "a: [1, [2, 3], {b: c}, ]\n",
        R"({"a":[1,2,{"b":"c\": [,,"}],"d":{}})", "a: |\n  b: c\n\n  - d\ne: 'f: ''g'': h'\n",
        "# a: b\r\nc: d # e: f\r\ng:\r\n- h\r\n", "a: 1\n---\nb: &x !!map {c: d}\ne: *x\n",
        "- a: b\n    - c\n  d: http://e:1/[f]\n"}) {
    const std::size_t nodes = parsed_nodes(text).value();
    EXPECT_FALSE(refusal_by_count(text, nodes)) << text;
    EXPECT_TRUE(refusal_by_count(text, nodes - 1)) << text;
  }
}

TEST(NodeCount, NeverRefusesWhatIsWithinTheLimit) {
  constexpr auto pieces = std::to_array<std::string_view>(
      {"a", "b: ", "c:\n", "- ", "\n", "\n",  "\n  ", " ",  "\r\n", "[",   "]",     "{",
       "}", ", ",  ":",    "'",  "\"", "|\n", " #",   "? ", "&x ",  "!t ", "---\n", "\\"});
  std::mt19937 random(1);
  int valid = 0;
  for (int i = 0; i < 50'000; ++i) {
    std::string text;
    for (auto left = random() % 14; left > 0; --left) text += pieces[random() % pieces.size()];
    const auto nodes = parsed_nodes(text);
    EXPECT_FALSE(refusal_by_count(text, nodes.value_or(0)) && nodes) << text;
    valid += nodes ? 1 : 0;
  }
  EXPECT_GT(valid, 5'000);
}

TEST(NodeCount, RefusesADocumentWithTooManyValues) {
  EXPECT_FALSE(refusal_by_count("a: 1\nb: 2\n---\nc: 3\nd: 4\n", 100, {.max_values = 3}));
  const auto refusal = refusal_by_count("a: 1\nb: 2\nc: 3\n", 100, {.max_values = 3});
  ASSERT_TRUE(refusal);
  EXPECT_EQ(refusal->message, "the document has more than 3 values");
  EXPECT_EQ(refusal->position.line, 3U);
}

}  // namespace
}  // namespace tempo_admission::yaml::node_count_test
