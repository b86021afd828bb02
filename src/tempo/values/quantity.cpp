// What people write where a number, a size, a duration or a boolean belongs: "30MB", "5 minutes",
// "yes".
#include <array>
#include <cctype>
#include <charconv>

#include "tempo/values/values.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::tempo {
namespace {

std::string lower_without_spaces(std::string_view text) {
  std::string lower;
  for (const unsigned char c : text)
    if (std::isspace(c) == 0 && c != '_') lower += static_cast<char>(std::tolower(c));
  return lower;
}

// "15,000,000" as people write it; "1,5" means something else.
bool has_thousands_separators(std::string_view text) {
  const auto first = text.find(',');
  if (first == 0 || first > 3 || (text.size() - first) % 4 != 0) return false;
  for (auto comma = first; comma < text.size(); comma += 4)
    if (text[comma] != ',' || text.find_first_not_of("0123456789", comma + 1) < comma + 4)
      return false;
  return true;
}

// "", "b", and "k", "kb", "ki", "kib" up to "gib".
std::optional<double> bytes_in(std::string_view unit) {
  if (unit.ends_with('b')) unit.remove_suffix(1);
  if (unit.empty()) return 1;
  const auto power = std::string_view("kmg").find(unit.front());
  if (power == unit.npos || (unit.size() > 1 && unit.substr(1) != "i")) return std::nullopt;
  return (unit.size() > 1 ? std::array{0x1p10, 0x1p20, 0x1p30} : std::array{1e3, 1e6, 1e9})[power];
}

// "Mb", "Gib": whoever writes both cases may mean the difference.
bool may_be_bits(std::string_view text) {
  return text.find('b') != std::string_view::npos &&
         text.find_first_of("KMG") != std::string_view::npos;
}

// Whether or not its unit is ambiguous.
std::optional<std::int64_t> integer_of(const Quantity& quantity) {
  std::string_view unit = quantity.unit;
  if (unit.ends_with("/s")) unit.remove_suffix(2);
  const auto factor = bytes_in(unit);
  // Written this way, the condition also rejects NaN.
  if (!factor || !(quantity.number >= 0 && quantity.number * *factor <= 9e15)) return std::nullopt;
  constexpr double rounding_error = 1e-3;  // 4.1 * 1e6 is a little below 4100000
  return static_cast<std::int64_t>(quantity.number * *factor + rounding_error);
}

}  // namespace

std::optional<Quantity> read_quantity(std::string_view text) {
  const auto lower = lower_without_spaces(text);
  Quantity quantity;
  const auto [end, error] =
      std::from_chars(lower.data(), lower.data() + lower.size(), quantity.number);
  if (error != std::errc{}) return std::nullopt;
  quantity.unit.assign(end, lower.data() + lower.size());
  const bool is_m = quantity.unit == "m" || quantity.unit == "m/s";
  const bool has_capital_m = text.find('M') != std::string_view::npos;
  quantity.is_ambiguous_duration = (is_m && has_capital_m) || quantity.unit == "mi";
  quantity.is_ambiguous_number = (is_m && !has_capital_m) || may_be_bits(text);
  return quantity;
}

std::optional<std::int64_t> meant_integer(std::string_view text) {
  std::string plain(text);
  if (has_thousands_separators(text)) std::erase(plain, ',');
  const auto quantity = read_quantity(plain);
  return quantity && !quantity->is_ambiguous_number ? integer_of(*quantity) : std::nullopt;
}

std::optional<std::int64_t> read_size(std::string_view text) {
  return text.find_first_of("Bi") == text.npos ? std::nullopt : meant_integer(text);
}

std::optional<bool> meant_bool(std::string_view text) {
  const auto lower = lower_without_spaces(text);
  if (is_one_of(lower, {"true", "yes", "y", "on", "1", "enabled"})) return true;
  if (is_one_of(lower, {"false", "no", "n", "off", "0", "disabled"})) return false;
  return std::nullopt;
}

std::string_view duration_unit(std::string_view unit) {
  if (is_one_of(unit, {"ms", "millisecond", "milliseconds"})) return "ms";
  for (const std::string_view word : {"seconds", "minutes", "hours", "days", "weeks", "years"})
    if (!unit.empty() && word.starts_with(unit)) return word.substr(0, 1);
  if (unit == "min" || unit == "mins") return "m";
  if (unit == "sec" || unit == "secs") return "s";
  if (unit == "hr" || unit == "hrs") return "h";
  return {};
}

bool is_plain_value(std::string_view text) {
  constexpr std::size_t longest = 24;
  if (text.empty() || text.size() > longest) return text.empty();
  if (text.front() == '$') return false;  // Thousands of variables need not be parsed five ways.
  if (is_one_of(text, {"null", "~"}) || meant_integer(text) || meant_bool(text)) return true;
  if (parse_go_duration(text) || parse_prometheus_duration(text)) return true;
  const auto quantity = read_quantity(text);
  return quantity && (quantity->unit.empty() || integer_of(*quantity) ||
                      !duration_unit(quantity->unit).empty());
}

}  // namespace tempo_admission::tempo
