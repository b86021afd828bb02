#include "tempo/strict/strict_reader.hpp"

#include <gtest/gtest.h>

#include "table.hpp"
#include "tempo/strict/small_table.hpp"

namespace tempo_admission::tempo::strict_reader_test {
namespace {

struct ReadCase {
  std::string_view yaml;
  std::string_view faults;
};
using StrictRead = TableTest<ReadCase>;

TEST_EACH_ROW(StrictRead, RefusesWhatGoYamlDoes) {
  EXPECT_EQ(faults_of(GetParam().yaml), GetParam().faults) << GetParam().yaml;
}

ROWS(Fields, StrictRead,
     {ReadCase{"block: {name: a, size: 1}", ""},
      ReadCase{"block: {nam: a}", "unknown block.nam 1:9\n"},
      ReadCase{"block: {name: a, name: b}", "duplicate block.name 1:18\n"},
      ReadCase{"block: {size: 1}\nblock: {}", "duplicate block 2:1\n"},
      ReadCase{"[a]: 1", "type  1:1\n"}, ReadCase{"~: 1", "unknown  1:1\n"},
      ReadCase{"- a", "type  1:1\n"}, ReadCase{"text", "type  1:1\n"},
      ReadCase{"<inline map>: 1", "unknown <inline map> 1:1\n"}, ReadCase{"!!str block: {}", ""},
      ReadCase{"!!int block: {}", "tag  1:7\n"}});

ROWS(Values, StrictRead,
     {ReadCase{"block: {size: x}", "type block.size 1:15\n"},
      ReadCase{"block: {size: 1.5, name: [a]}", "type block.name 1:26\n"},
      ReadCase{"block: {size: ~, name: ~}", ""}, ReadCase{"block: ~", ""},
      ReadCase{"block: ''", "type block 1:8\n"}, ReadCase{"block: []", "type block 1:8\n"},
      ReadCase{"texts: [a, 1, ~, {}]", "type texts[3] 1:18\n"},
      ReadCase{"texts: a", "type texts 1:8\n"}, ReadCase{"texts: {a: b}", "type texts 1:8\n"},
      ReadCase{"things: [{name: a}, ~, {x: 1}]", "unknown things[2].x 1:25\n"},
      ReadCase{"wait: 1d", "type wait 1:7\n"}, ReadCase{"byte: 256", "type byte 1:7\n"},
      ReadCase{"block: {size: !!int x}", "tag block.size 1:21\n"}});

ROWS(Maps, StrictRead,
     {ReadCase{"block: {flags: {a: true, b: no}}", ""},
      ReadCase{"block: {flags: {a: 1}}", "type block.flags.a 1:20\n"},
      ReadCase{"block: {flags: {a: on, a: on}}", "duplicate key block.flags.a 1:24\n"},
      ReadCase{"block: {flags: {on: false}}", "duplicate key block.flags.on 1:17\n"},
      ReadCase{"things: [{flags: {on: true}}]", ""},
      ReadCase{"block: {flags: {[a]: on}}", "type block.flags 1:17\n"},
      ReadCase{"block: {flags: []}", "type block.flags 1:16\n"},
      ReadCase{"numbers: {1: a, 0x1: b}", ""}, ReadCase{"numbers: {x: a}", "type numbers 1:11\n"},
      ReadCase{"open: {a: true, b: x}", "type open.b 1:20\n"},
      ReadCase{"open: {a: true, a: true}", "duplicate key open.a 1:17\n"},
      ReadCase{"any: {a: [1, {b: c}], a: 2}", "duplicate key any 1:23\n"}});

ROWS(Merges, StrictRead,
     {ReadCase{"block: {<<: {name: a}, name: b}", ""},
      ReadCase{"block: {name: b, <<: [{name: a}, {size: 1}]}", ""},
      ReadCase{"block: {<<: {nam: a}}", "unknown block.nam 1:14\n"},
      ReadCase{"block: {<<: a}", "merge block 1:13\n"},
      ReadCase{"block: {<<: [a]}", "merge block 1:14\n"},
      ReadCase{"texts: &a [b]\nblock: {<<: *a}", "merge block 2:13\n"},
      ReadCase{"block: {'<<': {}}", "unknown block.<< 1:9\n"},
      ReadCase{"block: {<<: {flags: {a: on}}, flags: {a: off}}",
               "duplicate key block.flags.a 1:39\n"},
      ReadCase{"block: {flags: {<<: {a: on}, a: on}}", "duplicate key block.flags.a 1:30\n"}});

ROWS(Aliases, StrictRead,
     {ReadCase{"block: &a {name: b}\nopen: {}\nany: *a", ""},
      ReadCase{"any: &a {b: *a}", "cycle  1:13\n"},
      ReadCase{"block: &a {x: *a}", "unknown block.x 1:12\n"},
      ReadCase{"block: {name: &a b, size: *a}", "type block.size 1:27\n"}});

ROWS(Repeats, StrictRead,
     {ReadCase{"block: {size: 1, size: x}", "duplicate block.size 1:18\ntype block.size 1:24\n"},
      ReadCase{"block: {flags: {a: on}}\nblock: {flags: {a: on}}", "duplicate block 2:1\n"},
      ReadCase{"<<: [{block: ~}, {block: {flags: {a: on}}}]\nblock: {flags: {a: on}}", ""}});

// The same reader on what go-yaml v3 has rewritten, as the overrides file is.
using StrictReadAfterV3 = TableTest<ReadCase>;

TEST_EACH_ROW(StrictReadAfterV3, RefusesWhatGoYamlDoes) {
  Transcript transcript;
  transcript.read(yaml::read_as_go(GetParam().yaml));
  EXPECT_EQ(transcript.faults, GetParam().faults) << GetParam().yaml;
}

ROWS(Keys, StrictReadAfterV3,
     {ReadCase{"block: {flags: {1: true, 1.0: true}}", "duplicate key block.flags.1 1:26\n"},
      ReadCase{"block: {flags: {1: true, 0x1: true}}", ""},
      ReadCase{"block: {flags: {a: true, <<: {a: true}}}", ""},
      ReadCase{"block: {flags: {a: true, '<<': {a: true}}}", "duplicate key block.flags.a 1:17\n"},
      ReadCase{"block: {flags: {.nan: [x]}}", ""},
      ReadCase{"any: [{a: {1: x, 1.0: y}}]", "duplicate key any 1:18\n"},
      ReadCase{"any: {0: x, -0.0: y}", "duplicate key any 1:13\n"},
      ReadCase{"any: {.nan: x, .NaN: y}", ""}});

TEST(StrictReader, StoresAMergeWhereItIsWritten) {
  Transcript transcript;
  transcript.read(yaml::read_as_go_v2("{byte: 1, <<: [{byte: 2}, {byte: 3}]}"));
  EXPECT_EQ(transcript.stored, "byte=1\nbyte=3\nbyte=2\n");
}

TEST(StrictReader, StoresAMergeFirstOnceV3HasSortedTheKeys) {
  Transcript transcript;
  transcript.read(yaml::read_as_go("{byte: 1, '<<': [{byte: 2}, {byte: 3}]}"));
  EXPECT_EQ(transcript.stored, "byte=3\nbyte=2\nbyte=1\n");
}

TEST(StrictReader, TakesTheTypeOfTheVersion) {
  EXPECT_EQ(faults_of("changed: x", Version::v2_10), "");
  EXPECT_EQ(faults_of("changed: x", Version::v3_0), "type changed 1:10\n");
}

TEST(StrictReader, GivesUpWhenAliasesExpandTooFar) {
  std::string yaml = "any:\n  a: &a0 [x, x, x, x, x, x, x, x, x, x]\n";
  for (int i = 1; i < 9; ++i) {
    const auto last = "*a" + std::to_string(i - 1);
    yaml += "  b" + std::to_string(i) + ": &a" + std::to_string(i) + " [";
    for (int j = 0; j < 10; ++j) yaml += last + (j < 9 ? "," : "]\n");
  }
  EXPECT_EQ(faults_of(yaml).substr(0, 8), "aliases ");
}

TEST(StrictReader, LimitsMergesInsideMerges) {
  std::string yaml = "block: ";
  for (int i = 0; i < 600; ++i) yaml += "{<<: ";
  yaml += "{}";
  for (int i = 0; i < 600; ++i) yaml += "}";
  EXPECT_EQ(faults_of(yaml).substr(0, 11), "deep block ");
}

TEST(StrictReader, ReadsAnythingHoweverDeep) {
  std::string yaml = "any: ";
  for (int i = 0; i < 9000; ++i) yaml += "[";
  yaml.append(9000, ']');
  EXPECT_EQ(faults_of(yaml), "");
}

}  // namespace
}  // namespace tempo_admission::tempo::strict_reader_test
