#include "policy/tenants/max_change.hpp"

#include <algorithm>
#include <cmath>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/model/limit_value.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/bound_words.hpp"
#include "policy/tenants/field_limits.hpp"
#include "policy/tenants/tenant_fields.hpp"
#include "tempo_admission/base/duration_text.hpp"
#include "tempo_admission/base/go_duration.hpp"
#include "tempo_admission/tempo/field.hpp"

namespace tempo_admission::policy {
namespace {

using LimitsOnField = std::vector<const Limit*>;

// nullopt for an absent field, and for what Tempo takes for "no limit" or for its own setting.
std::optional<long double> amount_at(std::string_view path, const TenantFields& fields) {
  const tempo::Field* field = fields.find(path);
  const auto number = field != nullptr ? number_in(field->value) : std::nullopt;
  if (!number) return std::nullopt;
  const ZeroMeans zero = zero_means(path);
  const bool is_unlimited =
      *number <= 0 && (zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written);
  return is_unlimited || (zero == ZeroMeans::global && *number == 0) ? std::nullopt : number;
}

bool meets_all(const LimitsOnField& limits, long double amount) {
  return std::ranges::all_of(limits, [amount](const Limit* limit) {
    return (!limit->min || amount >= number_in(*limit->min)) &&
           (!limit->max || amount <= number_in(*limit->max)) &&
           (limit->allowed.empty() ||
            std::ranges::count(limit->allowed, std::optional(amount), number_in) > 0);
  });
}

// Of the values that the limits name and all admit; null if there is none.
const tempo::FieldValue* nearest_admitted(const LimitsOnField& limits, long double amount) {
  const tempo::FieldValue* nearest = nullptr;
  long double least = 0;
  const auto consider = [&](const tempo::FieldValue& value) {
    const auto number = number_in(value);
    if (!number || (nearest != nullptr && std::abs(*number - amount) >= least) ||
        !meets_all(limits, *number))
      return;
    nearest = &value;
    least = std::abs(*number - amount);
  };
  for (const Limit* limit : limits) {
    if (limit->min) consider(*limit->min);
    if (limit->max) consider(*limit->max);
    std::ranges::for_each(limit->allowed, consider);
  }
  return nearest;
}

constexpr const char* ask_for_suppression =
    "have tenants/change-too-large suppressed for this tenant in the policy";

// No percentage of 0 is defined. Without a cap, a writer could reach any value by way of 0.
// A waived cap serves too, or the tenant would have no way back.
std::optional<std::string> step_from_zero(long double amount, const FieldLimits& field_limits) {
  const auto has_cap = [](const LimitsOnField& limits) {
    return std::ranges::any_of(limits, [](const Limit* limit) { return limit->max.has_value(); });
  };
  const LimitsOnField& limits =
      has_cap(field_limits.refusing) ? field_limits.refusing : field_limits.written;
  if (!has_cap(limits))
    return std::string(
               "a value can rise from 0 only under a limit with max, and the policy has none; ") +
           ask_for_suppression;
  if (meets_all(limits, amount)) return std::nullopt;
  return "choose a value within the tenant's limits";
}

// Names the furthest whole value that one write can reach on the way to the `goal`.
std::string next_of_several_steps(const MaximumChange& most, const tempo::FieldValue& old,
                                  long double goal, const LimitsOnField& limits) {
  const long double start = number_in(old).value_or(0);
  if (!meets_all(limits, goal)) return "choose a value within the tenant's limits";
  if (std::holds_alternative<double>(old.value) || start < 0 || goal < 0)
    return "change it in several steps";
  const bool is_duration = old.unit == tempo::FieldValue::Unit::duration;
  const long double unit = is_duration ? static_cast<long double>(second) : 1;
  const long double step =
      std::floor(start * static_cast<long double>(most.percent) / 100 / unit) * unit;
  const long double next = goal > start ? start + step : start - step;
  if (step == 0 || !meets_all(limits, next))
    return std::string("keep the value, or ") + ask_for_suppression;
  const auto whole = static_cast<std::uint64_t>(next);
  return "change it in several steps, first to " +
         (is_duration ? in_largest_unit(whole, units_for_people) : std::to_string(whole));
}

}  // namespace

// An amount must stay one, whatever the percentage: else it could go, and come back with any value.
// What the environment provides may be any number, and so may NaN.
bool exceeds_percentage(const MaximumChange& most, const TenantFields& before,
                        const TenantFields& after) {
  const auto old = amount_at(most.path, before);
  if (!old) return false;
  const auto now = amount_at(most.path, after);
  if (!now || !after.placeholders_of(most.path).empty()) return true;
  const bool is_unchanged = *now == *old || (std::isnan(*now) && std::isnan(*old));
  const double allowed = std::abs(static_cast<double>(*old)) * static_cast<double>(most.percent);
  return !is_unchanged && !(std::abs(static_cast<double>(*now - *old)) * 100 <= allowed);
}

std::optional<std::string> step_in_place_of(const MaximumChange& most, const TenantFields& before,
                                            const TenantFields& after,
                                            const FieldLimits& field_limits) {
  const LimitsOnField& limits = field_limits.refusing;
  const bool is_literal = after.placeholders_of(most.path).empty();
  if (std::ranges::any_of(limits, [&](const Limit* limit) { return forbids(*limit, most.path); })) {
    if (is_literal && after.find(most.path) == nullptr) return std::nullopt;
    return "remove the field";
  }
  const tempo::FieldValue& stored = before.find(most.path)->value;
  const long double old = number_in(stored).value_or(0);
  const auto now = is_literal ? amount_at(most.path, after) : std::nullopt;
  std::optional<std::string> hint = "set it to " + as_in_entry(stored) + ", or near that";
  if (now)
    hint = old == 0 ? step_from_zero(*now, field_limits)
                    : next_of_several_steps(most, stored, *now, limits);
  const tempo::FieldValue* nearest =
      meets_all(limits, old) ? nullptr : nearest_admitted(limits, old);
  if (!hint || nearest == nullptr) return hint;
  if (now == number_in(*nearest)) return std::nullopt;
  return "set it to " + as_in_entry(*nearest) + " first, the nearest value within its limits";
}

}  // namespace tempo_admission::policy
