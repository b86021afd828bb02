#include "tempo_admission/base/ip_address.hpp"

#include <gtest/gtest.h>

#include <string_view>

#include "table.hpp"

namespace tempo_admission {
namespace {

using Ipv6 = TableTest<std::string_view>;

TEST_EACH_ROW(Ipv6, IsAccepted) {
  EXPECT_TRUE(is_ipv6(GetParam()));
}

ROWS(Addresses, Ipv6,
     {"::", "::1", "1::", "fe80::1%eth0", "1:2:3:4:5:6:7:8", "::ffff:1.2.3.4",
      "1:2:3:4:5:6:1.2.3.4", "1::2:3", "ABCD:EF01::", "1:2:3:4:5:6:7::"});

using NoIpv6 = TableTest<std::string_view>;

TEST_EACH_ROW(NoIpv6, IsRefused) {
  EXPECT_FALSE(is_ipv6(GetParam()));
}

ROWS(Others, NoIpv6,
     {"", "1.2.3.4", ":", ":::", "1:2:3:4:5:6:7", "1::2::3", "12345::", "1:2:3:4:5:6:7:8:9",
      "1:2:3:4:5:6:7:8::", "fe80::1%", "::1.2.3", "::1.2.3.256", "::01.2.3.4",
      "1.2.3.4::", "g::", "1:"});

TEST(Ipv4, IsFourNumbers) {
  for (const auto* address : {"0.0.0.0", "10.1.2.255"}) EXPECT_TRUE(is_ipv4(address)) << address;
  for (const auto* other : {"", "1.2.3", "1.2.3.4.5", "1.2.3.256", "01.2.3.4", "1.2.3.4 ", "::1"})
    EXPECT_FALSE(is_ipv4(other)) << other;
}

}  // namespace
}  // namespace tempo_admission
