#include "tempo_admission/crypto/digest.hpp"
#include <string>

#include <gtest/gtest.h>

namespace tempo_admission::crypto {
namespace {

TEST(Sha256, IsWhatSha256sumPrints) {
  EXPECT_EQ(sha256_hex("tempo"),
            "8d6546721a1d106cf8d27f7326ebae7e83c1592aeb7479b8f7ec9d8d700d464f");
}

TEST(Shortened, KeepsLongNamesApart) {
  const std::string stem(70, 'a');
  EXPECT_EQ(shortened(stem + 'b', 63).size(), 63U);
  EXPECT_NE(shortened(stem + 'b', 63), shortened(stem + 'c', 63));
}

}  // namespace
}  // namespace tempo_admission::crypto
