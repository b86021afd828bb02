#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"

#include <gtest/gtest.h>

#include <cstddef>
#include <nlohmann/json.hpp>
#include <random>
#include <string>
#include <string_view>

namespace tempo_admission {
namespace {

std::string json_string(std::string_view text, std::size_t limit = 100) {
  TextBuffer out;
  JsonWriter(out).item(text, limit);
  return out.take();
}

TEST(JsonWriter, IsOneObjectOnOneLine) {
  TextBuffer out;
  JsonWriter line(out);
  line.begin_object()
      .text("a", "x")
      .number("n", 7)
      .boolean("b", true)
      .begin_list("l")
      .item("i")
      .item("j")
      .end_list();
  line.begin_object("o").number("k", 1).end_object().begin_list("m").begin_object().end_object();
  line.end_list().end_line();
  EXPECT_EQ(out.text(), R"({"a":"x","n":7,"b":true,"l":["i","j"],"o":{"k":1},"m":[{}]})"
                        "\n");
}

TEST(JsonWriter, WritesKeysThatAreNotConstantsAndValuesThatAreJsonAlready) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_list().begin_object().key("a\"").item("{").key("b:").raw("null").base64("c", "hi");
  json.end_object().raw("1").begin_list().end_list().end_list();
  EXPECT_EQ(out.text(), R"([{"a\"":"{","b:":null,"c":"aGk="},1,[]])");
}

TEST(JsonWriter, WritesEveryAsciiCharacterAsTheOracleDoes) {
  for (char c = 0; c >= 0 && c < 127; ++c)
    EXPECT_EQ(json_string(std::string(1, c)), nlohmann::json(std::string(1, c)).dump())
        << static_cast<int>(c);
}

TEST(JsonWriter, MakesValidJsonOfAnyBytes) {
  std::mt19937 random(3);
  std::uniform_int_distribution<int> byte(0, 255);
  for (int i = 0; i < 5'000; ++i) {
    std::string bytes;
    for (int n = 0; n < 12; ++n) bytes += static_cast<char>(byte(random));
    EXPECT_TRUE(nlohmann::json::accept(json_string(bytes)))
        << nlohmann::json(bytes).dump(-1, ' ', true, nlohmann::json::error_handler_t::replace);
  }
}

TEST(JsonWriter, EscapesWhateverBreaksALine) {
  EXPECT_EQ(nlohmann::json::parse(json_string("a\"\\\n\r\t\x01\x7f/")).get<std::string>(),
            "a\"\\\n\r\t\x01\x7f/");
  EXPECT_EQ(json_string("\n").find('\n'), std::string::npos);
}

TEST(JsonWriter, EscapesWhatViewersTakeForTheEndOfALine) {
  EXPECT_EQ(json_string("\xC2\x85\xE2\x80\xA8\xE2\x80\xAE"), R"("\u0085\u2028\u202e")");
}

TEST(JsonWriter, KeepsUnicodeAndReplacesWhatIsNone) {
  EXPECT_EQ(json_string("gr\xC3\xBC\xC3\x9F\x65"), "\"gr\xC3\xBC\xC3\x9F\x65\"");
  EXPECT_EQ(json_string("a\xFF"
                        "b"),
            "\"a\xEF\xBF\xBD"
            "b\"");
}

TEST(JsonWriter, CutsAtItsLimitAndShowsIt) {
  EXPECT_EQ(json_string("abcdef", 3), "\"abc...\"");
  EXPECT_EQ(json_string("abc", 3), "\"abc\"");
  EXPECT_TRUE(nlohmann::json::accept(json_string("\xC3\xBC\xC3\xBC", 3)));
}

TEST(JsonWriter, CountsWhatIsWrittenNotWhatIsGiven) {
  EXPECT_EQ(json_string("\x01\x01", 12), R"("\u0001\u0001")");
  EXPECT_EQ(json_string("\x01\x01", 11), R"("\u0001...")");
  EXPECT_EQ(json_string("a\xC3\xBC", 2), "\"a...\"");
  EXPECT_LE(json_string(std::string(10'000, '\x01'), 256).size(), 256U + 5);
}

}  // namespace
}  // namespace tempo_admission
