#include "tempo_admission/base/base64.hpp"

#include <gtest/gtest.h>

#include <random>

#include "table.hpp"

namespace tempo_admission {
namespace {

std::string encoded(std::string_view bytes) {
  TextBuffer text;
  append_base64(text, bytes);
  return text.take();
}

struct Pair {
  std::string_view bytes;
  std::string_view text;
};

// RFC 4648, section 10.
using Base64 = TableTest<Pair>;

TEST_EACH_ROW(Base64, Encodes) {
  EXPECT_EQ(encoded(GetParam().bytes), GetParam().text);
}
TEST_EACH_ROW(Base64, Decodes) {
  EXPECT_EQ(decode_base64(GetParam().text), GetParam().bytes);
}

ROWS(Rfc4648, Base64,
     {Pair{"", ""}, Pair{"f", "Zg=="}, Pair{"fo", "Zm8="}, Pair{"foo", "Zm9v"},
      Pair{"foob", "Zm9vYg=="}, Pair{"fooba", "Zm9vYmE="}, Pair{"foobar", "Zm9vYmFy"},
      Pair{"\xFB\xFF\xBF", "+/+/"}});

TEST(Base64, BringsBackRandomBytes) {
  std::mt19937 random(4);
  std::uniform_int_distribution<int> byte(0, 255);
  std::string bytes;
  for (int i = 0; i < 300; ++i) {
    EXPECT_EQ(decode_base64(encoded(bytes)), bytes);
    bytes += static_cast<char>(byte(random));
  }
}

TEST(AppendBase64, KeepsWhatWasThere) {
  TextBuffer text;
  text.append("patch=");
  append_base64(text, "foo");
  EXPECT_EQ(text.text(), "patch=Zm9v");
}

TEST(DecodeBase64, SkipsLineBreaks) {
  EXPECT_EQ(decode_base64("Zm9v\r\nYmFy\n"), "foobar");
}

using BrokenBase64 = TableTest<std::string_view>;

TEST_EACH_ROW(BrokenBase64, IsRefused) {
  EXPECT_EQ(decode_base64(GetParam()), std::nullopt);
}

ROWS(Table, BrokenBase64,
     {"Zg", "Zg=", "Z===", "====", "Zm9v=Zm9", "Zm 9", "Zm-_", "=Zm9", "Y",
      "YQ===", "Y=Q=", "YQ==YQ==", "-_=="});

}  // namespace
}  // namespace tempo_admission
