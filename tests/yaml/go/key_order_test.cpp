#include "yaml/go/go_string.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <string>
#include <vector>

namespace tempo_admission::yaml::key_order_test {
namespace {

TEST(KeyOrder, CountsNumbersInsideOfKeys) {
  const std::vector<std::string> sorted = {"*",  "1",   "2",   "10",  "a",    "a.b",   "a1",
                                           "a2", "a10", "a20", "ab1", "team", "team-a"};
  for (std::size_t i = 0; i + 1 < sorted.size(); ++i) {
    const auto first = code_points_of(sorted[i]);
    const auto second = code_points_of(sorted[i + 1]);
    EXPECT_TRUE(is_key_before(first, second)) << sorted[i];
    EXPECT_FALSE(is_key_before(second, first)) << sorted[i];
  }
}

TEST(KeyOrder, PutsFewerDigitsOfTheSameNumberFirst) {
  EXPECT_TRUE(is_key_before(code_points_of("a1"), code_points_of("a01")));
  EXPECT_TRUE(is_key_before(code_points_of("a10b"), code_points_of("a1b")));
}

}  // namespace
}  // namespace tempo_admission::yaml::key_order_test
