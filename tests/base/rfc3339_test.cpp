#include "tempo_admission/base/rfc3339.hpp"

#include <gtest/gtest.h>

#include <string_view>

#include "table.hpp"

namespace tempo_admission {
namespace {

struct TimeCase {
  std::string_view text;
  long long seconds;  // since 1970
};

using GoodTime = TableTest<TimeCase>;

TEST_EACH_ROW(GoodTime, IsRead) {
  const auto time = parse_rfc3339(GetParam().text);
  ASSERT_TRUE(time) << GetParam().text;
  EXPECT_EQ(time->time_since_epoch().count(), GetParam().seconds);
}

ROWS(Table, GoodTime,
     {TimeCase{"1970-01-01T00:00:00Z", 0}, TimeCase{"2027-01-01T00:00:00Z", 1798761600},
      TimeCase{"2027-01-01T02:00:00+02:00", 1798761600},
      TimeCase{"2026-12-31T18:30:00-05:30", 1798761600},
      TimeCase{"2027-01-01T00:00:00.999999Z", 1798761600},
      TimeCase{"2028-02-29T23:59:59Z", 1835481599}});

using BadTime = TableTest<std::string_view>;

TEST_EACH_ROW(BadTime, IsRefused) {
  EXPECT_FALSE(parse_rfc3339(GetParam())) << GetParam();
}

ROWS(Table, BadTime,
     {"",
      "2027",
      "2027-01-01",
      "2027-01-01T00:00:00",
      "2027-01-01 00:00:00Z",
      "2027-1-01T00:00:00Z",
      "2027-13-01T00:00:00Z",
      "2027-00-01T00:00:00Z",
      "2027-02-29T00:00:00Z",
      "2027-01-32T00:00:00Z",
      "2027-01-01T24:00:00Z",
      "2027-01-01T00:60:00Z",
      "2027-01-01T00:00:60Z",
      "2027-01-01T00:00:00z",
      "2027-01-01T00:00:00.Z",
      "2027-01-01T00:00:00+2:00",
      "2027-01-01T00:00:00+0200",
      "2027-01-01T00:00:00ZZ",
      "+027-01-01T00:00:00Z",
      " 2027-01-01T00:00:00Z"});

TEST(Date, IsADayThatExists) {
  EXPECT_EQ(parse_date("2027-01-01"),
            std::chrono::floor<std::chrono::days>(*parse_rfc3339("2027-01-01T00:00:00Z")));
  for (const std::string_view text : {"", "2027-02-29", "2027-1-01", "2027-01-01T", "01-01-2027"})
    EXPECT_FALSE(parse_date(text)) << text;
}

}  // namespace
}  // namespace tempo_admission
