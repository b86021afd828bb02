#include "tempo/strict/types/go_texts.hpp"

#include <gtest/gtest.h>

namespace tempo_admission::tempo {
namespace {

TEST(GoCase, LowersAsciiAndWhatBecomesAscii) {
  EXPECT_EQ(go_lower_case("HashMod"), "hashmod");
  EXPECT_EQ(go_lower_case("\xE2\x84\xAA"
                          "eep"),
            "keep");
  EXPECT_EQ(go_lower_case("BAS\xC4\xB0"
                          "C"),
            "basic");
  EXPECT_EQ(go_lower_case("\xC3\x84\xFF"), "\xC3\x84\xFF");
}

TEST(GoCase, FoldsTheLongS) {
  EXPECT_TRUE(go_equal_fold("\xC5\xBFNAPPY", "snappy"));
  EXPECT_TRUE(go_equal_fold("LZ4-1m", "lz4-1M"));
  EXPECT_FALSE(go_equal_fold("snapp", "snappy"));
}

TEST(GoCase, TrimsUnicodeSpaces) {
  EXPECT_EQ(go_trimmed("\xC2\xA0\t a b\xE2\x80\x83\n"), "a b");
  EXPECT_EQ(go_trimmed(" \n"), "");
  EXPECT_EQ(go_trimmed("\xFF \xFF"), "\xFF \xFF");
}

}  // namespace
}  // namespace tempo_admission::tempo
