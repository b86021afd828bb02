// Writes the parts of a message about a value that breaks a bound: the min or max of a limit.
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
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {

// Returns `number` in the bound's unit, such as "12MB" for 12000000 and the bound "5MB". It rounds
// to three decimals, away from the bound, so that the two never look equal. `text` is the number's
// usual wording. Its first word is replaced, or it is returned whole if the conversion fails.
std::string in_unit_of(const tempo::FieldValue& bound, long double number,
                       const std::string& text) {
  // The bound "5MB" has the unit_count 5, the unit "MB" and the bound_number 5000000.
  double unit_count = 0;
  const std::string_view written = bound.text;
  const std::string_view unit(std::from_chars(written.begin(), written.end(), unit_count).ptr,
                              written.end());
  const long double bound_number = number_in(bound).value_or(0);
  if (unit_count <= 0 || bound_number <= 0 || unit.empty() || !std::ranges::all_of(unit, is_letter))
    return text;
  const long double thousandths = number * 1000 / std::round(bound_number / unit_count);
  constexpr long double max_thousandths = 1e15;
  if (std::isnan(thousandths) || thousandths < 1 || thousandths > max_thousandths) return text;
  const long double rounded =
      number > bound_number ? std::ceil(thousandths) : std::floor(thousandths);
  const auto whole_thousandths = static_cast<std::uint64_t>(rounded);
  // Adding 1000 pads the decimals to three digits. Trailing zeros and a lone dot are then removed.
  std::string decimals = '.' + std::to_string(1000 + (whole_thousandths % 1000)).substr(1);
  decimals.erase(decimals.find_last_not_of(".0") + 1);
  return (rounded == thousandths ? "" : "about ") + std::to_string(whole_thousandths / 1000) +
         decimals + std::string(unit) + text.substr(std::min(text.find(' '), text.size()));
}

// Returns the value as a user must write it in Tempo's files, such as 5000000 for "5MB".
std::string as_in_entry(const tempo::FieldValue& value) {
  const auto* integer = std::get_if<std::int64_t>(&value.value);
  return integer == nullptr || value.unit == tempo::FieldValue::Unit::duration
             ? value.text
             : std::to_string(*integer);
}

void add_scope_of_bound(const Limit& limit, std::string_view tenant, Diagnostic& fault) {
  if (!is_about_bound(fault)) return;
  if (!limit.namespaces.empty()) fault.message += " in this namespace";
  std::optional<std::chrono::sys_days> last_day;
  for (const EndedException& ended : limit.ended_exceptions)
    if (ended.tenants.empty() || matches_any(ended.tenants, tenant))
      last_day = std::max(last_day.value_or(ended.last_day), ended.last_day);
  if (last_day) fault.message += "; its exception ended on " + text_of_day(*last_day);
}

BrokenLimit broken_limit(const Limit& limit, std::string_view subject, std::string_view field) {
  std::vector<std::string> demands;
  if (limit.min) demands.push_back("at least " + limit.min->text);
  if (limit.max) demands.push_back("at most " + limit.max->text);
  std::vector<std::string> allowed(limit.allowed.size());
  std::ranges::transform(limit.allowed, allowed.begin(), &tempo::FieldValue::text);
  if (!allowed.empty()) demands.push_back(joined(allowed, " or "));
  if (demands.empty()) demands.emplace_back("within its limit");
  return {.field = std::string(field),
          .demand = std::string(subject) + " must be " + joined(demands, " and "),
          .reason = limit.reason};
}

}  // namespace tempo_admission::policy
