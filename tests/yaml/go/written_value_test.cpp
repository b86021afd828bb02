#include "tempo_admission/yaml/written_value.hpp"

#include <gtest/gtest.h>

#include <string>

#include "table.hpp"

namespace tempo_admission::yaml::written_value_test {
namespace {

WrittenValue rewritten(const std::string& text) {
  const auto document = read(text);
  return write_as_go(*to_value(document->root()));
}

struct Writing {
  const char* yaml;
  const char* written;  // recorded from sigs.k8s.io/yaml 1.6.0
};

using AsToYaml = TableTest<Writing>;

TEST_EACH_ROW(AsToYaml, WritesTheSameBytes) {
  EXPECT_EQ(rewritten(GetParam().yaml).text, GetParam().written);
}

ROWS(Table, AsToYaml,
     {Writing{"{}", "{}\n"}, Writing{"[]", "[]\n"}, Writing{"~", "null\n"},
      Writing{"b: {c: 1}\na: [x, {w: 1, z: 2}, [3]]\n",
              "a:\n- x\n- w: 1\n  z: 2\n- - 3\nb:\n  c: 1\n"},
      Writing{"a: {}\nb: []\n", "a: {}\nb: []\n"},
      Writing{"no: yes\n'on': 'yes'\n", "\"false\": true\n\"on\": \"yes\"\n"},
      Writing{"a: '5'\nb: '2024-01-01'\nc: '12:30'\nd: ''\n",
              "a: \"5\"\nb: \"2024-01-01\"\nc: \"12:30\"\nd: \"\"\n"},
      Writing{"a: '*'\nb: 'x: y'\nc: ' x'\n", "a: '*'\nb: 'x: y'\nc: ' x'\n"},
      Writing{"a: \"\\t\"\n", "a: \"\\t\"\n"},
      Writing{"a: |\n  one\n   two\nb: |-\n  one\n\n  two\n",
              "a: |\n  one\n   two\nb: |-\n  one\n\n  two\n"}});

TEST(WriteAsGo, KnowsWhereKeysAndValuesWere) {
  const std::string text = "b: {d: 1}\na: [x]\n";
  const auto document = read(text);  // the starts refer to it
  const auto written = write_as_go(*to_value(document->root()));
  ASSERT_EQ(written.text, "a:\n- x\nb:\n  d: 1\n");
  const Position places[][2] = {{{1, 1}, {2, 1}}, {{2, 1}, {2, 4}}, {{2, 3}, {2, 5}},
                                {{3, 1}, {1, 1}}, {{4, 3}, {1, 5}}, {{4, 6}, {1, 8}}};
  ASSERT_EQ(written.starts.size(), std::size(places));
  for (std::size_t i = 0; i < std::size(places); ++i) {
    EXPECT_EQ(written.starts[i].position, places[i][0]);
    EXPECT_EQ(written.starts[i].source.written_at(), places[i][1]);
  }
}

TEST(WriteAsGo, BreaksLongStringsAtSpaces) {
  const std::string long_words = std::string(50, 'a') + ' ' + std::string(50, 'b') + " c d";
  EXPECT_EQ(rewritten("k: " + long_words).text,
            "k: " + std::string(50, 'a') + ' ' + std::string(50, 'b') + "\n  c d\n");
}

TEST(WriteAsGo, MarksLongKeys) {
  const std::string key(129, 'k');
  EXPECT_EQ(rewritten("? " + key + "\n: 1\n").text, "? " + key + "\n: 1\n");
}

}  // namespace
}  // namespace tempo_admission::yaml::written_value_test
