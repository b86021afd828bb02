#include "tempo/strict/types/go_texts.hpp"

#include <gtest/gtest.h>

#include "table.hpp"

namespace tempo_admission::tempo {
namespace {

using ByteSize = TableTest<std::string_view>;

TEST_EACH_ROW(ByteSize, IsAccepted) {
  EXPECT_TRUE(is_byte_size(GetParam()));
}

ROWS(Sizes, ByteSize,
     {"0", "+0", "-0", "5B", "100MiB", "100MB", "1.5KiB", "1.B", ".5KB", "-5B", "1GiB512MiB",
      "8EiB", "7.9EB", "922337203685477589B"});

using NoByteSize = TableTest<std::string_view>;

TEST_EACH_ROW(NoByteSize, IsRefused) {
  EXPECT_FALSE(is_byte_size(GetParam()));
}

ROWS(Others, NoByteSize,
     {"", "-", "5", "1g", "1kB", "1iB", "1M", "100 MB", "B", ".B", "1e3B", "0x10", "00", "1KiB1KB",
      "9EiB", "922337203685477590B0", "9223372036854775900B"});

}  // namespace
}  // namespace tempo_admission::tempo
