#include "policy/tenants/bound_words.hpp"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/model/limit_value.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/broken_bounds.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {
namespace {

// Returns "12.05" for 12050, and "12" for 12000.
std::string thousandths_as_decimal(std::uint64_t thousandths) {
  // Adding 1000 pads the decimals to three digits. Trailing zeros and a lone dot are then removed.
  std::string decimals = '.' + std::to_string(1000 + (thousandths % 1000)).substr(1);
  decimals.erase(decimals.find_last_not_of(".0") + 1);
  return std::to_string(thousandths / 1000) + decimals;
}

}  // namespace

// Rewrites `text`, which starts with `number`, in the unit of the bound. For the bound "5MB", the
// text "12000000 (the default)" becomes "12MB (the default)". Returns `text` unchanged if the bound
// has no single unit, or if the number is too small or too large for that unit.
std::string in_unit_of(const tempo::FieldValue& bound, long double number,
                       const std::string& text) {
  // The bound "5MB" has the unit_count 5, the unit "MB" and the bound_number 5000000.
  double unit_count = 0;
  const std::string_view bound_text = bound.text;
  const std::string_view unit(std::from_chars(bound_text.begin(), bound_text.end(), unit_count).ptr,
                              bound_text.end());
  const long double bound_number = number_in(bound).value_or(0);
  if (unit_count <= 0 || bound_number <= 0 || unit.empty() || !std::ranges::all_of(unit, is_letter))
    return text;
  const long double size_of_unit = std::round(bound_number / unit_count);
  const long double thousandths = number * 1000 / size_of_unit;
  constexpr long double max_thousandths = 1e15;
  if (std::isnan(thousandths) || thousandths < 1 || thousandths > max_thousandths) return text;
  // The number is rounded away from the bound, so that the two never look equal.
  const long double rounded =
      number > bound_number ? std::ceil(thousandths) : std::floor(thousandths);
  const std::string after_number = text.substr(std::min(text.find(' '), text.size()));
  return (rounded == thousandths ? "" : "about ") +
         thousandths_as_decimal(static_cast<std::uint64_t>(rounded)) + std::string(unit) +
         after_number;
}

std::vector<std::string> value_spellings(const std::vector<tempo::FieldValue>& values) {
  std::vector<std::string> texts(values.size());
  std::ranges::transform(values, texts.begin(), &tempo::FieldValue::text);
  return texts;
}

std::string but_at_most(const tempo::FieldValue& max) {
  return ", but the policy allows at most " + max.text;
}

std::string but_at_least(const tempo::FieldValue& min) {
  return ", but the policy requires at least " + min.text;
}

std::string bound_to_write(const Limit& limit, const Diagnostic& diagnostic) {
  const bool is_too_low = diagnostic.code == code::tenants_below_minimum.code;
  const auto& bound = is_too_low ? limit.min : limit.max;
  if (!is_about_bound(diagnostic) || !bound || format_for_overrides_file(*bound) == bound->text)
    return {};
  return "write " + format_for_overrides_file(*bound) + (is_too_low ? " or more" : " or less");
}

std::string format_for_overrides_file(const tempo::FieldValue& value) {
  const auto* integer = std::get_if<std::int64_t>(&value.value);
  return integer == nullptr || value.unit == tempo::FieldValue::Unit::duration
             ? value.text
             : std::to_string(*integer);
}

// Extends the message about a broken bound, to explain why the same value may pass elsewhere or has
// passed before. The limit may be only for some namespaces, or the tenant may have had a temporary
// exception from the limit.
void add_scope_of_bound(const Limit& limit, std::string_view tenant, Diagnostic& diagnostic) {
  if (!is_about_bound(diagnostic)) return;
  if (!limit.namespaces.empty()) diagnostic.message += " in this namespace";
  std::optional<std::chrono::sys_days> last_day;
  for (const EndedException& ended : limit.ended_exceptions)
    if (ended.tenants.empty() || matches_any(ended.tenants, tenant))
      last_day = std::max(last_day.value_or(ended.last_day), ended.last_day);
  if (last_day) diagnostic.message += "; its exception ended on " + text_of_day(*last_day);
}

std::string reason_for_tenant(const Limit& limit, std::string_view tenant) {
  if (!limit.is_exception || limit.reason.empty()) return limit.reason;
  const bool is_for_tenant = !limit.tenants.empty() && !tenant.empty();
  return "this limit is an exception" + (is_for_tenant ? " for " + in_quotes(tenant) : "") +
         (limit.until ? " until " + text_of_day(*limit.until) : "") + " (" + limit.reason + ')';
}

// Describes what the limit requires, without quoting the user's file. For the subject "the
// retention", the result may read "the retention must be at least 10d".
BrokenLimit broken_limit(const Limit& limit, std::string_view subject, std::string_view field) {
  std::vector<std::string> demands;
  if (limit.required || limit.forbidden) demands.emplace_back(limit.required ? "set" : "left out");
  if (limit.min) demands.push_back("at least " + limit.min->text);
  if (limit.max) demands.push_back("at most " + limit.max->text);
  if (!limit.allowed.empty()) demands.push_back(joined(value_spellings(limit.allowed), " or "));
  if (!limit.forbidden_values.empty())
    demands.push_back("none of " + joined(value_spellings(limit.forbidden_values)));
  if (limit.pattern)
    demands.push_back("a match for " + in_fitting_quotes(limit.pattern->pattern()));
  if (demands.empty()) demands.emplace_back("within its limit");
  return {.field = std::string(field),
          .demand = std::string(subject) + " must be " + joined(demands, " and "),
          .reason = limit.reason};
}

}  // namespace tempo_admission::policy
