#include "tempo/strict/decoding.hpp"

#include <gtest/gtest.h>

#include "table.hpp"
#include "tempo/strict/small_table.hpp"

namespace tempo_admission::tempo::any_value_test {
namespace {

struct AnyCase {
  std::string_view yaml;
  std::string_view faults;
};
using AnyValue = TableTest<AnyCase>;

TEST_EACH_ROW(AnyValue, IsRefusedAsGoYamlDoes) {
  EXPECT_EQ(faults_of("any: " + std::string(GetParam().yaml)), GetParam().faults)
      << GetParam().yaml;
}

ROWS(Keys, AnyValue,
     {AnyCase{"{1: a, '1': b, 1.0: c, true: d, yes: e}", "duplicate key any 1:38\n"},
      AnyCase{"{~: a, null: b}", "duplicate key any 1:13\n"}, AnyCase{"{.nan: a, .nan: b}", ""},
      AnyCase{"{0x10: a, 16: b}", "duplicate key any 1:16\n"},
      AnyCase{"{2001-01-01: a, '2001-01-01': b}", "duplicate key any 1:22\n"},
      AnyCase{"{[a]: b}", "key any 1:7\n"}, AnyCase{"{{a: b}: c}", "key any 1:7\n"},
      AnyCase{"[a, {b: c, b: d}]", "duplicate key any 1:17\n"},
      AnyCase{"{a: !!int b}", "tag any 1:16\n"}, AnyCase{"!!int b", "tag any 1:12\n"},
      AnyCase{"{!!bool b: c}", "tag any 1:14\n"}});

ROWS(Merges, AnyValue,
     {AnyCase{"{<<: {a: b}, c: d}", ""}, AnyCase{"{<<: {a: b}, a: c}", "duplicate key any 1:19\n"},
      AnyCase{"{a: c, <<: {a: b}}", "duplicate key any 1:18\n"},
      AnyCase{"{<<: [{a: b}, {a: c}]}", "duplicate key any 1:13\n"},
      AnyCase{"{<<: [{a: b}, c]}", "merge any 1:20\n"}, AnyCase{"{<<: ~}", "merge any 1:11\n"},
      AnyCase{"{'<<': a}", ""}});

}  // namespace
}  // namespace tempo_admission::tempo::any_value_test
