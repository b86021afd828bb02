#include "tempo_admission/policy/gzip.hpp"

#include <gtest/gtest.h>

#include "policy/packed.hpp"

namespace tempo_admission::policy {
namespace {

constexpr std::size_t bound = 1 << 20;

Result<std::string, GzipFault> unpacked(const std::string& bytes) {
  Effort plenty(1'000'000'000);
  return gunzip(bytes, bound, plenty);
}

TEST(Gunzip, GivesBackWhatWasPacked) {
  const std::string text(100'000, 'x');
  EXPECT_EQ(unpacked(packed(text)), text);
}

TEST(Gunzip, ReadsEveryMemberAsGoDoes) {
  EXPECT_EQ(unpacked(packed("one ") + packed("two")), "one two");
}

TEST(Gunzip, TakesTextThatIsExactlyAsLongAsTheBound) {
  EXPECT_EQ(unpacked(packed(std::string(bound, 'x'))), std::string(bound, 'x'));
}

TEST(Gunzip, StopsAtTheBound) {
  EXPECT_EQ(unpacked(packed(std::string(10 * bound, 'x'))), tl::unexpected(GzipFault::too_large));
}

TEST(Gunzip, RefusesWhatIsNotGzip) {
  for (const std::string& bytes : {std::string(), std::string("overrides: {}"),
                                   packed("text").substr(0, 12), packed("text") + "trailing"})
    EXPECT_EQ(unpacked(bytes), tl::unexpected(GzipFault::not_gzip));
}

TEST(Gunzip, ChargesForMembersThatHoldNothing) {
  std::string nothing;
  for (int i = 0; i < 1000; ++i) nothing += packed("");
  Effort plenty(1'000'000);
  EXPECT_EQ(gunzip(nothing, bound, plenty), "");
  EXPECT_LT(plenty.left(), 1'000'000 - 1000 * 100);
  Effort little(10'000);
  EXPECT_EQ(gunzip(nothing, bound, little), tl::unexpected(GzipFault::too_costly));
}

TEST(Gunzip, ChargesForWhatComesOut) {
  Effort little(1'000);
  EXPECT_EQ(gunzip(packed(std::string(bound, 'x')), bound, little),
            tl::unexpected(GzipFault::too_costly));
}

}  // namespace
}  // namespace tempo_admission::policy
