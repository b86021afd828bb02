#include "tempo/strict/types/go_texts.hpp"

#include <gtest/gtest.h>

#include "table.hpp"

namespace tempo_admission::tempo {
namespace {

using GoUrl = TableTest<std::string_view>;

TEST_EACH_ROW(GoUrl, IsAccepted) {
  EXPECT_EQ(url_fault(GetParam()), std::nullopt);
}

ROWS(Urls, GoUrl,
     {"", "*", "x", "a,b", "http://a/b", "https://user:p%20w@host:443/p?q=%zz#f",
      "http://[::1]:80/", "http://[fe80::1%25en0]/", "mailto:x@y", "/x:y", "///a:b", "http:///p",
      "http://a:/", "http://u@v@h/", "x://a:1:2/", "http://%c3%a9/", "http://\xC3\xBC/", "a/b:c"});

struct UrlFault {
  std::string_view url;
  std::string_view fault;
};

using NoGoUrl = TableTest<UrlFault>;

TEST_EACH_ROW(NoGoUrl, IsRefused) {
  EXPECT_EQ(url_fault(GetParam().url), GetParam().fault);
}

ROWS(Others, NoGoUrl,
     {UrlFault{"::bad", "a ':' without a scheme such as http before it"},
      UrlFault{"1:2", "a ':' before the first '/', but no scheme such as http://"},
      UrlFault{"http://a:b/", "an invalid port"}, UrlFault{"http://a:1:2/", "an invalid port"},
      UrlFault{"http://[::1]x/", "an invalid port"},
      UrlFault{"http://[::1", "a '[' without ']' in the host"},
      UrlFault{"http://x[::1]", "a '[' within the host"},
      UrlFault{"http://[1.2.3.4]/", "an invalid IPv6 address"},
      UrlFault{"http://a b/", "a character that is not valid in a host name"},
      UrlFault{"http://%41/", "an invalid %-escape"}, UrlFault{"/%zz", "an invalid %-escape"},
      UrlFault{"x#%4", "an invalid %-escape"},
      UrlFault{"http://u ser@h/", "a character that is not valid in a user name or password"},
      UrlFault{"http://a\x7F/", "a control character"}});

TEST(GoUrl, OfWhichStringIsEmpty) {
  for (const auto* empty : {"", "#", "//", "//#"}) EXPECT_TRUE(is_empty_url(empty)) << empty;
  for (const auto* url : {"/", "a", "?", "##"}) EXPECT_FALSE(is_empty_url(url)) << url;
}

}  // namespace

}  // namespace tempo_admission::tempo
