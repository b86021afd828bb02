#include "tempo_admission/base/go_duration.hpp"

#include <gtest/gtest.h>

#include <limits>

#include "table.hpp"

namespace tempo_admission {
namespace {

constexpr std::int64_t second = 1'000'000'000;
constexpr std::int64_t hour = 3600 * second;
constexpr auto largest = std::numeric_limits<std::int64_t>::max();
constexpr auto smallest = std::numeric_limits<std::int64_t>::min();

struct Written {
  const char* text;
  std::optional<std::int64_t> nanoseconds;
};

using GoDuration = TableTest<Written>;

// The expected values come from time.ParseDuration of Go 1.26.
TEST_EACH_ROW(GoDuration, IsReadAsGoReadsIt) {
  EXPECT_EQ(parse_go_duration(GetParam().text), GetParam().nanoseconds) << GetParam().text;
}

ROWS(Table, GoDuration,
     {Written{"0", 0},
      Written{"+0", 0},
      Written{"30s", 30 * second},
      Written{"1h30m", hour + hour / 2},
      Written{"1.5h", hour + hour / 2},
      Written{"-1h", -hour},
      Written{"+1h", hour},
      Written{".5s", second / 2},
      Written{"5.s", 5 * second},
      Written{"1m1h", hour + 60 * second},
      Written{"1us", 1000},
      Written{"1\u00b5s", 1000},
      Written{"1\u03bcs", 1000},
      Written{"1m0s", 60 * second},
      Written{"500ms", second / 2},
      Written{"+3us", 3000},
      Written{"0.1ns", 0},
      Written{"1.9999999999999999999s", 2 * second},
      Written{"9223372036854775807ns", largest},
      Written{"-9223372036854775808ns", smallest}});

ROWS(Refused, GoDuration,
     {Written{"", {}}, Written{"-", {}}, Written{"1", {}}, Written{"1d", {}}, Written{".s", {}},
      Written{"s", {}}, Written{"1h.m", {}}, Written{"5 m", {}}, Written{"1H", {}},
      Written{"--1h", {}}, Written{"9223372036854775808ns", {}},
      Written{"99999999999999999999h", {}}, Written{"2562048h", {}}, Written{"1s ", {}},
      Written{"abc", {}}, Written{"9223372036854775807ns1ns", {}}});

}  // namespace
}  // namespace tempo_admission
