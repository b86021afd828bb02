// Checks `maxChange`, the percentage by which one write may change a tenant's field, and words the
// hint for a larger change.
//
// An "amount" is a number that Tempo takes literally, unlike a 0 that means "no limit". A
// "placeholder" is a value such as ${RATE}, which Tempo fills in from its environment. In
// FieldLimits, `written` has all of the policy's limits on the field. `refusing` leaves out the
// demands that the policy suppresses or lowers to a warning.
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

// Returns nullopt for an absent field, and for a number that tells Tempo to use no limit or its
// global setting.
std::optional<long double> amount_at(std::string_view path, const TenantFields& fields) {
  const tempo::Field* field = fields.find(path);
  const auto number = field != nullptr ? number_in(field->value) : std::nullopt;
  if (!number) return std::nullopt;
  const ZeroMeans zero = zero_means(path);
  const bool is_unlimited =
      *number <= 0 && (zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written);
  const bool uses_global_setting = zero == ZeroMeans::global && *number == 0;
  return is_unlimited || uses_global_setting ? std::nullopt : number;
}

bool meets_all(const LimitsOnField& limits, long double amount) {
  return std::ranges::all_of(limits, [amount](const Limit* limit) {
    return (!limit->min || amount >= number_in(*limit->min)) &&
           (!limit->max || amount <= number_in(*limit->max)) &&
           (limit->allowed.empty() ||
            std::ranges::count(limit->allowed, std::optional(amount), number_in) > 0);
  });
}

// Returns the min, max or allowed value that is nearest to `amount` and meets all limits. Returns
// null if there is none.
const tempo::FieldValue* nearest_admitted(const LimitsOnField& limits, long double amount) {
  const tempo::FieldValue* nearest = nullptr;
  long double least_distance = 0;
  const auto consider = [&](const tempo::FieldValue& value) {
    const auto number = number_in(value);
    if (!number || (nearest != nullptr && std::abs(*number - amount) >= least_distance) ||
        !meets_all(limits, *number))
      return;
    nearest = &value;
    least_distance = std::abs(*number - amount);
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

// Returns the hint for a refused change from 0, or nullopt if it passes. Every change from 0
// exceeds the percentage, so the field's limits decide instead. They must include a max, or a
// writer could reach any value by going to 0 first.
std::optional<std::string> step_from_zero(long double amount, const FieldLimits& field_limits) {
  const auto has_cap = [](const LimitsOnField& limits) {
    return std::ranges::any_of(limits, [](const Limit* limit) { return limit->max.has_value(); });
  };
  // If no max refuses, a suppressed or lowered one is used, so that the tenant can still leave 0.
  const LimitsOnField& limits =
      has_cap(field_limits.refusing) ? field_limits.refusing : field_limits.written;
  if (!has_cap(limits))
    return std::string(
               "a value can rise from 0 only under a limit with max, and the policy has none; ") +
           ask_for_suppression;
  if (meets_all(limits, amount)) return std::nullopt;
  return "choose a value within the tenant's limits";
}

// Returns a hint that names, if possible, the furthest whole value that one write can reach on the
// way to the `goal`.
std::string next_of_several_steps(const MaximumChange& max_change, const tempo::FieldValue& stored,
                                  long double goal, const LimitsOnField& limits) {
  const long double start = number_in(stored).value_or(0);
  if (!meets_all(limits, goal)) return "choose a value within the tenant's limits";
  if (std::holds_alternative<double>(stored.value) || start < 0 || goal < 0)
    return "change it in several steps";
  const bool is_duration = stored.unit == tempo::FieldValue::Unit::duration;
  const long double unit = is_duration ? static_cast<long double>(second) : 1;
  const long double step =
      std::floor(start * static_cast<long double>(max_change.percent) / 100 / unit) * unit;
  const long double next_amount = goal > start ? start + step : start - step;
  if (step == 0 || !meets_all(limits, next_amount))
    return std::string("keep the value, or ") + ask_for_suppression;
  const auto whole_amount = static_cast<std::uint64_t>(next_amount);
  return "change it in several steps, first to " +
         (is_duration ? in_largest_unit(whole_amount, units_for_people)
                      : std::to_string(whole_amount));
}

}  // namespace

bool exceeds_percentage(const MaximumChange& max_change, const TenantFields& before,
                        const TenantFields& after) {
  const auto old_amount = amount_at(max_change.path, before);
  if (!old_amount) return false;
  const auto new_amount = amount_at(max_change.path, after);
  // Removing the amount is always too large a change, because the next write could bring it back
  // with any value. So is a placeholder, which may stand for any number.
  if (!new_amount || !after.placeholders_of(max_change.path).empty()) return true;
  const bool is_unchanged =
      *new_amount == *old_amount || (std::isnan(*new_amount) && std::isnan(*old_amount));
  const double allowed_change_times_100 =
      std::abs(static_cast<double>(*old_amount)) * static_cast<double>(max_change.percent);
  // The comparison is negated so that a change to or from NaN counts as too large.
  return !is_unchanged && !(std::abs(static_cast<double>(*new_amount - *old_amount)) * 100 <=
                            allowed_change_times_100);
}

// Decides on a change that exceeds the percentage. Returns a hint on what to write instead, or
// nullopt if the field's limits justify the change.
std::optional<std::string> step_in_place_of(const MaximumChange& max_change,
                                            const TenantFields& before, const TenantFields& after,
                                            const FieldLimits& field_limits) {
  const LimitsOnField& limits = field_limits.refusing;
  const bool is_literal = after.placeholders_of(max_change.path).empty();
  // If a limit forbids the field, its removal is the one change that passes.
  if (std::ranges::any_of(limits,
                          [&](const Limit* limit) { return forbids(*limit, max_change.path); })) {
    if (is_literal && after.find(max_change.path) == nullptr) return std::nullopt;
    return "remove the field";
  }
  const tempo::FieldValue& stored = before.find(max_change.path)->value;
  const long double old_amount = number_in(stored).value_or(0);
  const auto new_amount = is_literal ? amount_at(max_change.path, after) : std::nullopt;
  std::optional<std::string> hint = "set it to " + as_in_entry(stored) + ", or near that";
  if (new_amount)
    hint = old_amount == 0 ? step_from_zero(*new_amount, field_limits)
                           : next_of_several_steps(max_change, stored, *new_amount, limits);
  // If the stored value already breaks a limit, a small step might break it too. The value may
  // therefore jump to the nearest one that meets all limits, however far that is.
  const tempo::FieldValue* nearest =
      meets_all(limits, old_amount) ? nullptr : nearest_admitted(limits, old_amount);
  if (!hint || nearest == nullptr) return hint;
  if (new_amount == number_in(*nearest)) return std::nullopt;
  return "set it to " + as_in_entry(*nearest) + " first, the nearest value within its limits";
}

}  // namespace tempo_admission::policy
