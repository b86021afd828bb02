#include "tempo/values/values.hpp"

#include <gtest/gtest.h>
#include <string_view>

#include "table.hpp"

namespace tempo_admission::tempo {
namespace {

struct Named {
  const char* name;
  const char* label;
};

using SanitizedLabel = TableTest<Named>;

// The expected values come from Prometheus' SanitizeFullLabelName.
TEST_EACH_ROW(SanitizedLabel, IsWhatPrometheusMakesOfIt) {
  EXPECT_EQ(sanitized_label(GetParam().name), GetParam().label);
}

ROWS(Table, SanitizedLabel,
     {Named{"", "_"}, Named{"service.name", "service_name"}, Named{"1a", "_a"}, Named{"a1", "a1"},
      Named{"1 bad", "__bad"}, Named{"gr\u00f6\u00dfe", "gr__e"}, Named{"\u65e5\u672c", "__"},
      Named{"\U0001F600", "_"}, Named{"a\xff\xfe", "a__"}, Named{"\xed\xa0\x80", "___"},
      Named{"\xc0\x80", "__"}, Named{"\xf4\x90\x80\x80", "____"}, Named{"\xe6\x97", "__"}});

TEST(LabelName, IsLettersDigitsAndUnderscores) {
  for (const auto* name : {"a", "_a1", "trace_id"}) EXPECT_TRUE(is_label_name(name)) << name;
  for (const auto* name : {"", "1a", "a b", "a.b", "\u00e4"})
    EXPECT_FALSE(is_label_name(name)) << name;
}

}  // namespace

namespace {

using HeaderName = TableTest<std::string_view>;

TEST_EACH_ROW(HeaderName, MayBeSaid) {
  EXPECT_EQ(redacted_header_name(GetParam()), GetParam());
}

ROWS(Usual, HeaderName,
     {"Authorization", "x-scope-orgid", "X-Scope-OrgID", "X-Prometheus-Remote-Write-Version",
      "CF-Access-Client-Secret", "X-Amz-Security-Token", "X_Api.Key~1"});

using NoHeaderName = TableTest<std::string_view>;

TEST_EACH_ROW(NoHeaderName, MustNotBeSaid) {
  EXPECT_EQ(redacted_header_name(GetParam()), "<redacted>");
}

ROWS(Credentials, NoHeaderName,
     {"", "Bearer s3cr3t", "Authorization: x", "a\nb", "glc_eyJvIjoiNjU0MzIxIiwibiI6InRva2VuIn0",
      "ghp_16C7e42F292c6912E7710c838347Ae178B4a"});

}  // namespace

}  // namespace tempo_admission::tempo
