#include "tempo/strict/decoding.hpp"

#include <gtest/gtest.h>
#include <string>
#include <vector>

#include "table.hpp"
#include "tempo/strict/small_table.hpp"

namespace tempo_admission::tempo::decoding_test {
namespace {

TEST(Decoding, IsOverWhenTheBytesOfAScalarSpendTheEffort) {
  const auto document = yaml::read_as_go_v2("abcdef");
  Transcript transcript;
  Effort effort(5);
  Decoding decoding(transcript, effort, {.for_byte = 100, .doing = "reading"});
  EXPECT_FALSE(decoding.enter(document.root(), document.root().view()));
  EXPECT_TRUE(decoding.is_over());
}

TEST(GoKeyOf, ComparesAsGoDoes) {
  const auto document = yaml::read_as_go_v2("[1, '1', 1.0, true, ~, -0.0, 0.0, .nan]");
  const auto key = [&](std::size_t i) {
    std::uint64_t unequal = i;
    return go_key(document.root().item(i), GoKind::any, unequal);
  };
  EXPECT_NE(key(0), key(1));
  EXPECT_NE(key(0), key(2));
  EXPECT_EQ(key(5), key(6));
  EXPECT_EQ(key(4), "n");
  EXPECT_EQ(key(3), "b1");
}

}  // namespace

namespace {

struct KindCase {
  GoKind kind;
  std::vector<std::string> taken;
  std::vector<std::string> refused;
};
using ScalarOf = TableTest<KindCase>;

bool takes(GoKind kind, const std::string& yaml) {
  const auto document = yaml::read_as_go_v2(yaml);
  return takes_scalar(kind, document.root());
}

TEST_EACH_ROW(ScalarOf, TakesWhatGoYamlStores) {
  for (const auto& yaml : GetParam().taken) EXPECT_TRUE(takes(GetParam().kind, yaml)) << yaml;
  for (const auto& yaml : GetParam().refused) EXPECT_FALSE(takes(GetParam().kind, yaml)) << yaml;
}

ROWS(Kinds, ScalarOf,
     {KindCase{GoKind::boolean, {"yes", "OFF", "!!bool 'y'"}, {"'yes'", "1", "!!str yes"}},
      KindCase{
          GoKind::int_, {"1", "-1", "1.9", "0b1", "1_0", "0o7"}, {"'1'", "1s", "true", "1e400"}},
      KindCase{GoKind::int32, {"2147483647"}, {"2147483648", "-2147483649"}},
      KindCase{GoKind::uint8, {"0", "255"}, {"256", "-1"}},
      KindCase{GoKind::uint16, {"65535"}, {"65536"}},
      KindCase{GoKind::uint32, {"4294967295"}, {"4294967296", "-1"}},
      KindCase{GoKind::uint64, {"18446744073709551615"}, {"18446744073709551616000", "-1"}},
      KindCase{GoKind::uint, {"1"}, {"x"}},
      KindCase{GoKind::float64, {"1", ".5", ".inf", "1e9"}, {"'1'", "x", "2001-01-01"}},
      KindCase{GoKind::string, {"1", "true", "2001-01-01", "x"}, {}},
      KindCase{GoKind::duration, {"1h", "'1h'", "5", "1.5"}, {"1d", "x", "true", "2001-01-01"}},
      KindCase{GoKind::time, {"2001-01-01"}, {"x"}}, KindCase{GoKind::any, {"x"}, {}},
      KindCase{GoKind::block, {}, {"x", "1"}}, KindCase{GoKind::list, {}, {"x"}},
      KindCase{GoKind::map, {}, {"''"}}});

}  // namespace

}  // namespace tempo_admission::tempo::decoding_test
