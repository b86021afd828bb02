// The kinds of values that annotations have. Knows nothing of keys.
#pragma once

#include <string>
#include <string_view>

#include "tempo_admission/base/blanks.hpp"

namespace tempo_admission::policy {

struct Grammar {
  // Linear in the length of the value. `detail` is the grammar's own.
  using Test = bool (*)(std::string_view value, std::string_view detail);

  Test test = nullptr;             // nullptr: any string is right
  std::string_view detail = {};    // of the test
  std::string_view expected = {};  // what a value must be; empty: one of the words in `detail`
  std::string_view blanks = {};    // what the reader removes from both ends of a value

  [[nodiscard]] bool accepts(std::string_view value) const {
    return test == nullptr || test(without_blanks_around(value, blanks), detail);
  }
  // To follow "write": "internal or internet-facing".
  [[nodiscard]] std::string description() const;
};

namespace grammar {

[[nodiscard]] bool is_word(std::string_view value, std::string_view words);
[[nodiscard]] bool is_caseless_word(std::string_view value, std::string_view words);
[[nodiscard]] bool is_not_meant_true(std::string_view value, std::string_view unused);
[[nodiscard]] bool is_digits(std::string_view value, std::string_view unused);
[[nodiscard]] bool is_number(std::string_view value, std::string_view range);
[[nodiscard]] bool is_at_most_32(std::string_view value, std::string_view unused);
[[nodiscard]] bool are_networks(std::string_view value, std::string_view unused);
[[nodiscard]] bool are_host_names(std::string_view value, std::string_view unused);
[[nodiscard]] bool are_pairs(std::string_view value, std::string_view unused);
[[nodiscard]] bool are_escaped_pairs(std::string_view value, std::string_view unused);
[[nodiscard]] bool are_keys_or_pairs(std::string_view value, std::string_view unused);
[[nodiscard]] bool are_ports(std::string_view value, std::string_view unused);
[[nodiscard]] bool is_json_object(std::string_view value, std::string_view unused);
[[nodiscard]] bool are_app_protocols(std::string_view value, std::string_view unused);
[[nodiscard]] bool is_seconds(std::string_view value, std::string_view unused);

// One of several words, separated by '|'.
constexpr Grammar words(std::string_view words) {
  return {is_word, words};
}
// The same, whatever their case.
constexpr Grammar caseless_words(std::string_view words) {
  return {is_caseless_word, words};
}
// A whole number in a range: "5|120"; either end may be missing.
constexpr Grammar number(std::string_view range, std::string_view expected) {
  return {is_number, range, expected};
}
// The same grammar for a reader that removes blanks and line ends around the value.
constexpr Grammar padded(Grammar grammar) {
  grammar.blanks = all_blanks;
  return grammar;
}

// Only "true" switches it on: "True", "yes" and the like do nothing.
inline constexpr Grammar only_true{is_not_meant_true, {}, "\"true\", in lower case"};
// What Go's strconv.ParseBool accepts.
inline constexpr Grammar go_bool{is_word, "1|t|T|TRUE|true|True|0|f|F|FALSE|false|False",
                                 "\"true\" or \"false\""};
inline constexpr Grammar digits{is_digits, {}, "a number"};
inline constexpr Grammar short_name{is_at_most_32, {}, "at most 32 characters"};
inline constexpr Grammar networks{are_networks, {}, "networks such as 10.0.0.0/8"};
inline constexpr Grammar host_names =
    padded({are_host_names, {}, "host names, separated by commas"});
inline constexpr Grammar pairs{are_pairs, {}, "key=value, separated by commas"};
// A backslash keeps a comma within a key or value.
inline constexpr Grammar escaped_pairs{are_escaped_pairs, {}, pairs.expected};
inline constexpr Grammar keys_or_pairs{are_keys_or_pairs, {}, pairs.expected};
inline constexpr Grammar ports{are_ports, {}, "port numbers, separated by commas"};
inline constexpr Grammar json_object{is_json_object, {}, "a JSON object"};
inline constexpr Grammar app_protocols{
    are_app_protocols, {}, "a JSON object of ports and HTTP, HTTPS or HTTP2"};
inline constexpr Grammar seconds{
    is_seconds, {}, "seconds or a duration such as 5m, from 1s to 68 years"};

}  // namespace grammar
}  // namespace tempo_admission::policy
