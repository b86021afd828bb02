#include "policy/lint/value_grammar.hpp"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>

#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/blanks.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/ip_address.hpp"
#include "tempo_admission/kube/json_value.hpp"

namespace tempo_admission::policy {
namespace {

// True if the test holds for each part of the text, without the blanks around it.
template <class Test>
bool all_parts(std::string_view text, char separator, const Test& test) {
  for (;;) {
    const auto end = text.find(separator);
    if (!test(without_blanks_around(text.substr(0, end)))) return false;
    if (end == text.npos) return true;
    text.remove_prefix(end + 1);
  }
}

template <class Test>
bool any_part(std::string_view text, char separator, const Test& test) {
  return !all_parts(text, separator, [&](std::string_view part) { return !test(part); });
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

bool is_network(std::string_view text) {
  const auto slash = text.find('/');
  if (slash == text.npos) return false;
  const auto address = text.substr(0, slash);
  const auto prefix = text.substr(slash + 1);
  if (is_ipv4(address)) return grammar::is_number(prefix, "0|32");
  const bool has_zone = address.find('%') != address.npos;
  return is_ipv6(address) && !has_zone && grammar::is_number(prefix, "0|128");
}

}  // namespace

namespace grammar {

bool is_word(std::string_view value, std::string_view words) {
  return any_part(words, '|', [&](std::string_view word) { return word == value; });
}

bool is_caseless_word(std::string_view value, std::string_view words) {
  return any_part(words, '|',
                  [&](std::string_view word) { return equals_ignoring_case(word, value); });
}

bool is_not_meant_true(std::string_view value, std::string_view /*unused*/) {
  return value == "true" ||
         !is_caseless_word(without_blanks_around(value), "true|yes|on|1|y|t|enabled");
}

bool is_digits(std::string_view value, std::string_view /*unused*/) {
  return has_only(value, is_digit);
}

bool is_number(std::string_view value, std::string_view range) {
  const auto number = number_of(value);
  const auto bar = std::min(range.find('|'), range.size());
  const auto least = number_of(range.substr(0, bar));
  const auto most = number_of(range.substr(std::min(bar + 1, range.size())));
  return number && (!least || *number >= *least) && (!most || *number <= *most);
}

bool is_at_most_32(std::string_view value, std::string_view /*unused*/) {
  constexpr std::size_t most = 32;
  return value.size() <= most;
}

bool are_networks(std::string_view value, std::string_view /*unused*/) {
  return all_parts(value, ',', is_network);
}

bool are_host_names(std::string_view value, std::string_view /*unused*/) {
  constexpr std::string_view others = "-._*";
  // Around a comma external-dns removes only spaces, so a line end becomes part of a name.
  if (value.find_first_of("\t\r\n") != value.npos) return false;
  return all_parts(value, ',', [&](std::string_view name) {
    return std::all_of(name.begin(), name.end(), [&](char c) {
      return is_letter_or_digit(c) || others.find(c) != others.npos;
    });
  });
}

bool are_pairs(std::string_view value, std::string_view /*unused*/) {
  return all_parts(value, ',', [](std::string_view pair) {
    const auto equals = pair.find('=');
    return pair.empty() || (equals != pair.npos && equals > 0);
  });
}

bool are_escaped_pairs(std::string_view value, std::string_view /*unused*/) {
  std::string masked(value);
  for (auto at = masked.find('\\'); at != masked.npos; at = masked.find('\\', at + 2))
    if (masked[at + 1] == ',') masked[at + 1] = '_';
  return are_pairs(masked, {});
}

bool are_keys_or_pairs(std::string_view value, std::string_view /*unused*/) {
  return all_parts(value, ',', [](std::string_view pair) { return !pair.starts_with('='); });
}

bool are_ports(std::string_view value, std::string_view /*unused*/) {
  return all_parts(value, ',', [](std::string_view port) {
    return has_only(port, [](char c) { return is_lower_or_digit(c) || c == '-'; });
  });
}

bool is_json_object(std::string_view value, std::string_view /*unused*/) {
  kube::JsonReader reader;
  const auto json = reader.read({value, 0});
  return json && json->is(kube::JsonType::object);
}

bool are_app_protocols(std::string_view value, std::string_view /*unused*/) {
  kube::JsonReader reader;
  const auto json = reader.read({value, 0});
  if (!json || !json->is(kube::JsonType::object)) return false;
  for (const auto& [port, protocol] : *json) {
    const auto name = protocol.string_or_empty();
    if (name != "HTTP" && name != "HTTPS" && name != "HTTP2") return false;
  }
  return true;
}

bool is_seconds(std::string_view value, std::string_view /*unused*/) {
  const auto duration = parse_go_duration(value);
  const auto count = duration ? *duration / std::int64_t{second} : number_of(value).value_or(0);
  return count >= 1 && count <= std::numeric_limits<std::int32_t>::max();
}

}  // namespace grammar

std::string Grammar::description() const {
  if (!expected.empty()) return std::string(expected);
  std::string text(detail);
  if (const auto last = text.rfind('|'); last != text.npos) text.replace(last, 1, " or ");
  for (auto bar = text.find('|'); bar != text.npos; bar = text.find('|'))
    text.replace(bar, 1, ", ");
  return text;
}

}  // namespace tempo_admission::policy
