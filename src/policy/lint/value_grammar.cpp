#include "policy/lint/value_grammar.hpp"

#include <algorithm>
#include <charconv>
#include <limits>
#include <map>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/ip_address.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::policy {
namespace {

// True if the test holds for each part between commas, without the blanks around it.
template <class Test>
bool all_parts(std::string_view text, const Test& test) {
  for (;;) {
    const auto end = text.find(',');
    if (!test(without_blanks_around(text.substr(0, end)))) return false;
    if (end == text.npos) return true;
    text.remove_prefix(end + 1);
  }
}

template <class Test>
bool has_only(std::string_view text, const Test& is_allowed) {
  return !text.empty() && std::all_of(text.begin(), text.end(), is_allowed);
}

std::optional<std::int64_t> number_of(std::string_view text) {
  std::int64_t number = 0;
  const auto [stop, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  const bool is_whole = error == std::errc() && stop == text.data() + text.size();
  return is_whole ? std::optional(number) : std::nullopt;
}

template <class Words = std::initializer_list<std::string_view>>
bool is_caseless_word(std::string_view value, const Words& words) {
  return std::ranges::any_of(words,
                             [&](const auto& word) { return equals_ignoring_case(word, value); });
}

// Only "true" switches it on: "True", "yes" and the like do nothing.
bool is_not_meant_true(std::string_view value) {
  return value == "true" || !is_caseless_word(without_blanks_around(value),
                                              {"true", "yes", "on", "1", "y", "t", "enabled"});
}

bool is_network(std::string_view text) {
  const auto slash = text.find('/');
  if (slash == text.npos) return false;
  const auto address = text.substr(0, slash);
  const auto prefix = number_of(text.substr(slash + 1)).value_or(-1);
  if (is_ipv4(address)) return prefix >= 0 && prefix <= 32;
  const bool has_zone = address.find('%') != address.npos;
  return is_ipv6(address) && !has_zone && prefix >= 0 && prefix <= 128;
}

bool are_host_names(std::string_view value) {
  constexpr std::string_view others = "-._*";
  // Around a comma external-dns removes only spaces, so a line end becomes part of a name.
  if (value.find_first_of("\t\r\n") != value.npos) return false;
  return all_parts(value, [&](std::string_view name) {
    return std::all_of(name.begin(), name.end(), [&](char c) {
      return is_letter_or_digit(c) || others.find(c) != others.npos;
    });
  });
}

bool are_pairs(std::string_view value) {
  return all_parts(value, [](std::string_view pair) {
    const auto equals = pair.find('=');
    return pair.empty() || (equals != pair.npos && equals > 0);
  });
}

// A backslash keeps a comma within a key or value.
bool are_escaped_pairs(std::string_view value) {
  std::string masked(value);
  for (auto at = masked.find('\\'); at != masked.npos; at = masked.find('\\', at + 2))
    if (masked[at + 1] == ',') masked[at + 1] = '_';
  return are_pairs(masked);
}

bool are_keys_or_pairs(std::string_view value) {
  return all_parts(value, [](std::string_view pair) { return !pair.starts_with('='); });
}

bool are_ports(std::string_view value) {
  return all_parts(value, [](std::string_view port) {
    return has_only(port, [](char c) { return is_lower_or_digit(c) || c == '-'; });
  });
}

bool is_json_object(std::string_view value) {
  kube::JsonReader reader;
  const auto json = reader.read({value, 0});
  return json && json->is(kube::JsonType::object);
}

bool are_app_protocols(std::string_view value) {
  kube::JsonReader reader;
  const auto json = reader.read({value, 0});
  if (!json || !json->is(kube::JsonType::object)) return false;
  for (const auto& [port, protocol] : *json)
    if (!is_one_of(protocol.string_or_empty(), {"HTTP", "HTTPS", "HTTP2"})) return false;
  return true;
}

bool is_seconds(std::string_view value) {
  const auto duration = parse_go_duration(value);
  const auto count = duration ? *duration / std::int64_t{second} : number_of(value).value_or(0);
  return count >= 1 && count <= std::numeric_limits<std::int32_t>::max();
}

}  // namespace

Grammar grammar_of_kind(std::string_view kind) {
  constexpr const char* pairs = "key=value, separated by commas";
  static const std::map<std::string_view, Grammar> kinds{
      {"only-true", {is_not_meant_true, "\"true\", in lower case"}},
      {"digits", {[](std::string_view text) { return has_only(text, is_digit); }, "a number"}},
      {"number", {.expected = "a whole number", .least = std::numeric_limits<std::int64_t>::min()}},
      {"short-name",
       {[](std::string_view text) { return text.size() <= 32; }, "at most 32 characters"}},
      {"networks",
       {[](std::string_view text) { return all_parts(text, is_network); },
        "networks such as 10.0.0.0/8"}},
      {"host-names",
       {.test = are_host_names, .expected = "host names, separated by commas", .is_padded = true}},
      {"pairs", {are_pairs, pairs}},
      {"escaped-pairs", {are_escaped_pairs, pairs}},
      {"keys-or-pairs", {are_keys_or_pairs, pairs}},
      {"ports", {are_ports, "port numbers, separated by commas"}},
      {"json-object", {is_json_object, "a JSON object"}},
      {"app-protocols", {are_app_protocols, "a JSON object of ports and HTTP, HTTPS or HTTP2"}},
      {"seconds", {is_seconds, "seconds or a duration such as 5m, from 1s to 68 years"}},
  };
  return kinds.at(kind);
}

bool Grammar::accepts(std::string_view value) const {
  if (is_padded) value = without_blanks_around(value);
  if (!words.empty() && !(ignores_case ? is_caseless_word(value, words) : is_one_of(value, words)))
    return false;
  if (test != nullptr && !test(value)) return false;
  if (!least && !most) return true;
  const auto number = number_of(value);
  return number && *number >= least.value_or(*number) && *number <= most.value_or(*number);
}

std::string Grammar::description() const {
  if (!expected.empty()) return expected;
  std::string text = joined(words);
  if (const auto last = text.rfind(", "); last != text.npos) text.replace(last, 1, " or");
  return text;
}

}  // namespace tempo_admission::policy
