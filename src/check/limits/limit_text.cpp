#include "check/limits/limit_text.hpp"

#include <algorithm>
#include <cstdint>
#include <cstdlib>
#include <initializer_list>
#include <map>
#include <string>
#include <string_view>
#include <variant>
#include <vector>
#include "tempo_admission/base/duration_text.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/tenant_limits.hpp"
#include "tempo_admission/policy/tenant_bounds.hpp"
#include "tempo_admission/tempo/field.hpp"
#include "tempo_admission/tempo/overrides.hpp"
#include "tempo_admission/tempo/retentions.hpp"
#include "tempo_admission/tempo/secret.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::check {
namespace {

using tempo::FieldValue;
using Units = std::initializer_list<DurationUnit>;
const Units byte_units = {{" MB", 1'000'000}, {" MiB", 1U << 20}, {" kB", 1'000}, {" B", 1}};
const Units go_duration_units = {
    {"s", second}, {"ms", millisecond}, {"\u00b5s", microsecond}, {"ns", 1}};

// Formats nanoseconds like Go's Duration.String(), for example "720h0m0s" or "1.5s".
std::string go_duration_text(std::uint64_t size) {
  const auto fits = [size](const auto& candidate) {
    return size >= candidate.nanoseconds || size == 0;
  };
  const auto [name, unit] = *std::ranges::find_if(go_duration_units, fits);
  std::string fraction = '.' + std::to_string(unit + (size % unit)).substr(1);
  fraction.erase(fraction.find_last_not_of(".0") + 1);
  return (size < hour ? "" : std::to_string(size / hour) + 'h') +
         (size < minute ? "" : std::to_string(size / minute % 60) + 'm') +
         std::to_string(size % minute / unit) + fraction + std::string(name);
}

// Stores a size or a duration in `limit`. Its text uses the largest unit that needs no rounding.
void set_size_or_duration(std::int64_t number, bool is_time, Limit& limit) {
  const auto bits = static_cast<std::uint64_t>(number), size = number < 0 ? 0 - bits : bits;
  const std::string sign = number < 0 ? "-" : "";
  limit.size = size;
  if (size > 0)
    limit.text = sign + (is_time ? format_in_largest_unit(size, display_duration_units)
                                 : format_in_largest_unit(size, byte_units));
  if (is_time) limit.value = sign + go_duration_text(size);
}

std::string_view describe_zero_limit(std::string_view path) {
  if (policy::is_unlimited_at_zero(path)) return "unlimited";
  return path.find(".max_") != path.npos ? "none" : "0";
}

Limit make_limit(std::string_view path, const FieldValue& field, Limit::From from) {
  Limit limit{
      from,
      std::visit([](auto& alternative) { return nlohmann::json(alternative); }, field.value),
      {}};
  std::vector<std::string> texts;
  for (nlohmann::json& item : limit.value) {
    if (item.is_string() && !tempo::may_repeat(item.get<std::string>())) item = "<redacted>";
    texts.push_back(item.is_string() ? item.get<std::string>() : item.dump());
    if (path.ends_with("_buckets")) item = std::strtod(texts.back().c_str(), nullptr);
  }
  if (path.ends_with(".processors")) std::ranges::sort(texts);  // Tempo keeps them as a set
  limit.text = joined(texts);
  if (field.unit != FieldValue::Unit::none)
    set_size_or_duration(limit.value, field.unit == FieldValue::Unit::duration, limit);
  if (limit.text.empty()) limit.text = "none";
  if (limit.text == "0") limit.text = describe_zero_limit(path);
  if (path.ends_with("rate_limit_bytes")) limit.text += "/s";
  return limit;
}

FieldValue zero_value(std::string_view path) {
  for (const char* text : {"[]", "''", "false", "0"})
    if (auto zero = tempo::read_field_text(path, text)) return *zero;
  return {.value = std::vector<std::string>(), .text = {}, .position = {}};
}

// Returns the zero value of the limit's Go type, such as 0, false or an empty list. It is cached,
// because finding it takes up to four parses, and a table needs it for every tenant.
const FieldValue& cached_zero_value(std::string_view path) {
  static const auto zeros = [] {
    std::map<std::string_view, FieldValue> zero_by_path;
    for (const std::string_view limit : tempo::known_fields())
      zero_by_path.emplace(limit, zero_value(limit));
    return zero_by_path;
  }();
  return zeros.at(path);
}

Limit::From origin_of(const tempo::Setting& setting) {
  using enum tempo::Setting::Origin;
  if (setting.origin == unset) return Limit::From::unset;
  if (setting.origin == builtin) return Limit::From::builtin;
  return setting.origin == tenant ? Limit::From::tenant : Limit::From::defaults;
}

}  // namespace

Limit limit_from_setting(std::string_view path, const tempo::Setting& setting) {
  FieldValue field = cached_zero_value(path);
  const bool is_digest = setting.origin == tempo::Setting::Origin::file && setting.value &&
                         setting.value->index() != field.value.index();
  if (!setting.is_known() || is_digest) return {};
  if (setting.value) field.value = *setting.value;
  return make_limit(path, field, origin_of(setting));
}

// In JSON, an unlimited retention is Go's longest duration, so that it is still a duration.
Limit retention_from_setting(tempo::Setting setting) {
  const bool is_unlimited = setting.is_known() && setting.number == tempo::infinite_retention;
  if (is_unlimited) setting.value = tempo::infinite_retention;
  Limit limit = limit_from_setting(retention_limit, setting);
  if (is_unlimited) limit.text = "unlimited";
  return limit;
}

}  // namespace tempo_admission::check
