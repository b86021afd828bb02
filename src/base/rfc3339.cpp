#include "tempo_admission/base/rfc3339.hpp"

#include <algorithm>
#include <cstddef>

#include "tempo_admission/base/ascii.hpp"

namespace tempo_admission {
namespace {

// Each 0 of the shape stands for a digit.
bool has_shape(std::string_view text, std::string_view shape) {
  return std::ranges::equal(text, shape, [](char c, char in_shape) {
    return in_shape == '0' ? is_digit(c) : c == in_shape;
  });
}

int two_digits_at(std::string_view text, std::size_t at) {
  return (text[at] - '0') * 10 + (text[at + 1] - '0');
}

// Accepts "23:59".
std::optional<std::chrono::minutes> parse_hour_and_minute(std::string_view text) {
  if (!has_shape(text, "00:00") || two_digits_at(text, 0) > 23 || text[3] > '5')
    return std::nullopt;
  return std::chrono::minutes(two_digits_at(text, 0) * 60 + two_digits_at(text, 3));
}

std::optional<std::chrono::minutes> parse_zone(std::string_view text) {
  if (text == "Z") return std::chrono::minutes(0);
  if (!text.starts_with('+') && !text.starts_with('-')) return std::nullopt;
  const auto offset = parse_hour_and_minute(text.substr(1));
  return offset && text.starts_with('-') ? -*offset : offset;
}

}  // namespace

std::string rfc3339_text(std::chrono::sys_seconds time) {
  const auto midnight = std::chrono::floor<std::chrono::days>(time);
  const std::chrono::year_month_day date(midnight);
  const std::chrono::hh_mm_ss of_day(time - midnight);
  const auto two_digits = [](auto number) {
    return (number < 10 ? "0" : "") + std::to_string(number);
  };
  return std::to_string(int{date.year()}) + '-' + two_digits(unsigned{date.month()}) + '-' +
         two_digits(unsigned{date.day()}) + 'T' + two_digits(of_day.hours().count()) + ':' +
         two_digits(of_day.minutes().count()) + ':' + two_digits(of_day.seconds().count()) + 'Z';
}

std::optional<std::chrono::sys_days> parse_date(std::string_view text) {
  if (!has_shape(text, "0000-00-00")) return std::nullopt;
  const auto date = std::chrono::year(two_digits_at(text, 0) * 100 + two_digits_at(text, 2)) /
                    two_digits_at(text, 5) / two_digits_at(text, 8);
  return date.ok() ? std::optional(std::chrono::sys_days(date)) : std::nullopt;
}

std::optional<std::chrono::sys_seconds> parse_rfc3339(std::string_view text) {
  constexpr std::string_view shape = "0000-00-00T00:00:00";
  if (!has_shape(text.substr(0, shape.size()), shape) || text[17] > '5') return std::nullopt;
  std::string_view rest = text.substr(shape.size());
  if (has_shape(rest.substr(0, 2), ".0"))
    rest.remove_prefix(std::min(rest.find_first_not_of("0123456789", 1), rest.size()));
  const auto date = parse_date(text.substr(0, 10));
  const auto time = parse_hour_and_minute(text.substr(11, 5));
  const auto zone = parse_zone(rest);
  if (!date || !time || !zone) return std::nullopt;
  return *date + *time + std::chrono::seconds(two_digits_at(text, 17)) - *zone;
}

}  // namespace tempo_admission
