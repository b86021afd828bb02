#include "app/flag_values.hpp"

#include <gtest/gtest.h>

#include "table.hpp"

namespace tempo_admission::app {
namespace {

struct Good {
  const char* text;
  const char* host;
  std::uint16_t port;
};

using ListenAddress = TableTest<Good>;

TEST_EACH_ROW(ListenAddress, IsHostAndPort) {
  const auto address = parse_listen_address(GetParam().text);
  ASSERT_TRUE(address.has_value());
  EXPECT_EQ(address->host, GetParam().host);
  EXPECT_EQ(address->port, GetParam().port);
}

ROWS(Table, ListenAddress,
     {Good{"127.0.0.1:8443", "127.0.0.1", 8443}, Good{"[::]:1", "::", 1}, Good{":0", "::", 0},
      Good{"[::1]:8443", "::1", 8443}, Good{"::1:8443", "::1", 8443},
      Good{"[127.0.0.1]:1", "127.0.0.1", 1}, Good{"[]:1", "::", 1},
      Good{"[fe80::1%eth0]:1", "fe80::1%eth0", 1}});

using NoListenAddress = TableTest<const char*>;

TEST_EACH_ROW(NoListenAddress, IsRefused) {
  EXPECT_FALSE(parse_listen_address(GetParam()).has_value());
}

ROWS(Table, NoListenAddress,
     {"", "8443", "localhost", "a:", "a:65536", "a:-1", "a:8443x", "localhost:8443", "256.0.0.1:1",
      "[::1"});

}  // namespace
}  // namespace tempo_admission::app
