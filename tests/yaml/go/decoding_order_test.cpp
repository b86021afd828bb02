#include <gtest/gtest.h>

#include <string>

#include "tempo_admission/yaml/go_document.hpp"

namespace tempo_admission::yaml::decoding_order_test {
namespace {

// Of the mapping at the first key.
std::string keys_of(const GoDocument& document) {
  const GoNode mapping = document.root().entry(0).value;
  const DecodingOrder order(mapping);
  std::string keys;
  for (std::size_t i = 0; i < order.size(); ++i)
    keys += std::string(mapping.entry(order[i]).key.text()) + " ";
  return keys;
}

TEST(DecodingOrder, IsThatOfTheFileWhereV2ReadsItDirectly) {
  EXPECT_EQ(keys_of(read_as_go_v2("a: {x: 1, <<: {}, -x: 1}")), "x << -x ");
}

TEST(DecodingOrder, HasSomeSignsBeforeAMergeAndLettersAndDigitsAfterIt) {
  EXPECT_EQ(keys_of(read_as_go("a: {x: 1, -x: 1, '': 1, <: 1, _x: 1, <<<: 1, 1x: 1, '<<': {}}")),
            "-x  < << x _x <<< 1x ");
}

TEST(DecodingOrder, HasDigitsThatOverflowBeforeAMerge) {
  EXPECT_EQ(
      keys_of(read_as_go("a: {'18446744073709551616': 1, '9223372036854775808': 1, '<<': {}}")),
      "9223372036854775808 << 18446744073709551616 ");
}

TEST(DecodingOrder, HasNumbersBeforeAMergeAndTimesAfterIt) {
  EXPECT_EQ(keys_of(read_as_go("a: {2001-01-01: 1, '<<': {}, 1: 1, true: 1, ~: 1}")),
            "1 true null << 2001-01-01T00:00:00Z ");
}

TEST(GoEntry, LosesTheValueOfThePlainKeyNanOnly) {
  const auto document = read_as_go("a: {.nan: [1], '.nan': 1}");
  const GoNode mapping = document.root().entry(0).value;
  EXPECT_TRUE(mapping.entry(0).value.is_null());
  EXPECT_FALSE(mapping.entry(1).value.is_null());
}

}  // namespace
}  // namespace tempo_admission::yaml::decoding_order_test
