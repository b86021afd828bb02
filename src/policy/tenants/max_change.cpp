// Checks `maxChange`, the percentage by which one write may change a tenant's field, and formats
// the hint for a larger change. With 50%, the hint for a write from 100 to 400 suggests 150 first.
//
// The policy may also put limits on the field, such as a min, a max or a list of allowed values.
// Where small steps cannot lead to a value within the limits, a larger change passes.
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

// Returns the field's value if Tempo takes it as a literal number. Returns nullopt if the field is
// absent, or has a special value, such as a 0 that means "unlimited" or "use the global setting".
std::optional<long double> literal_amount_of_field(std::string_view path,
                                                   const TenantFields& fields) {
  const tempo::Field* field = fields.find(path);
  const auto number = field != nullptr ? number_in(field->value) : std::nullopt;
  if (!number) return std::nullopt;
  const ZeroMeans zero = zero_means(path);
  const bool is_unlimited =
      *number <= 0 && (zero == ZeroMeans::unlimited || zero == ZeroMeans::unlimited_if_written);
  const bool uses_global_setting = zero == ZeroMeans::global && *number == 0;
  return is_unlimited || uses_global_setting ? std::nullopt : number;
}

// Returns whether the field has a placeholder such as ${RATE}, which Tempo fills in from its
// environment.
bool has_placeholder_at(std::string_view path, const TenantFields& fields) {
  return !fields.placeholders_of(path).empty();
}

bool meets_all_limits(const LimitsOnField& limits, long double amount) {
  return std::ranges::all_of(limits, [amount](const Limit* limit) {
    return (!limit->min || amount >= number_in(*limit->min)) &&
           (!limit->max || amount <= number_in(*limit->max)) &&
           std::ranges::count(limit->forbidden_values, std::optional(amount), number_in) == 0 &&
           (limit->allowed.empty() ||
            std::ranges::count(limit->allowed, std::optional(amount), number_in) > 0);
  });
}

// Returns the min, max or allowed value that is nearest to `amount` and meets all limits. Returns
// null if there is none.
const tempo::FieldValue* nearest_value_within_limits(const LimitsOnField& limits,
                                                     long double amount) {
  const tempo::FieldValue* nearest = nullptr;
  long double least_distance = 0;
  const auto consider = [&](const tempo::FieldValue& value) {
    const auto number = number_in(value);
    if (!number || (nearest != nullptr && std::abs(*number - amount) >= least_distance) ||
        !meets_all_limits(limits, *number))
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

bool has_any_max(const LimitsOnField& limits) {
  return std::ranges::any_of(limits, [](const Limit* limit) { return limit->max.has_value(); });
}

// Returns the limits that a value must meet when it rises from 0. Any rise from 0 exceeds the
// percentage of `maxChange`, so the policy's `max` bounds the new value instead.
const LimitsOnField& limits_for_raising_from_zero(const FieldLimits& field_limits) {
  // `refusing` has only the bounds that can refuse a write.
  if (has_any_max(field_limits.refusing)) return field_limits.refusing;
  // Otherwise use all limits as the policy states them. Even a `max` that only warns or is
  // suppressed permits a rise from 0.
  return field_limits.written;
}

// Returns whether a value may rise from 0 to `new_amount`. The field must have a max, or else a
// user could reach any value by going to 0 first.
bool may_raise_from_zero(long double new_amount, const FieldLimits& field_limits) {
  const LimitsOnField& limits = limits_for_raising_from_zero(field_limits);
  return has_any_max(limits) && meets_all_limits(limits, new_amount);
}

constexpr const char* suppression_advice =
    "have tenants/change-too-large suppressed for this tenant in the policy";

// Returns the hint for a change that may_raise_from_zero() has refused.
std::string hint_for_raising_from_zero(const FieldLimits& field_limits) {
  if (has_any_max(limits_for_raising_from_zero(field_limits)))
    return "choose a value within the tenant's limits";
  return std::string(
             "a value can rise from 0 only under a limit with max, and the policy has none; ") +
         suppression_advice;
}

// Returns a hint to reach `goal` in several writes. If possible, the hint suggests the first step:
// the furthest whole value that `maxChange` allows. A step of a duration is rounded down to whole
// seconds.
std::string hint_for_smaller_steps(const MaximumChange& max_change, const tempo::FieldValue& stored,
                                   long double goal, const LimitsOnField& limits) {
  const long double start = number_in(stored).value_or(0);
  if (!meets_all_limits(limits, goal)) return "choose a value within the tenant's limits";
  if (std::holds_alternative<double>(stored.value) || start < 0 || goal < 0)
    return "change it in several steps";
  const bool is_duration = stored.unit == tempo::FieldValue::Unit::duration;
  const long double unit = is_duration ? static_cast<long double>(second) : 1;
  const long double step =
      std::floor(start * static_cast<long double>(max_change.percent) / 100 / unit) * unit;
  const long double next_amount = goal > start ? start + step : start - step;
  if (step == 0 || !meets_all_limits(limits, next_amount))
    return std::string("keep the value, or ") + suppression_advice;
  const auto whole_amount = static_cast<std::uint64_t>(next_amount);
  return "change it in several steps, first to " +
         (is_duration ? format_in_largest_unit(whole_amount, display_duration_units)
                      : std::to_string(whole_amount));
}

// Returns the hint for a change that exceeds `maxChange`. `new_amount` is nullopt if the write
// replaces the number with no value, "unlimited" or a ${VARIABLE}.
std::string hint_for_refused_change(const MaximumChange& max_change,
                                    const tempo::FieldValue& stored,
                                    std::optional<long double> new_amount,
                                    const FieldLimits& field_limits) {
  if (!new_amount) return "set it to " + format_for_overrides_file(stored) + ", or near that";
  if (number_in(stored).value_or(0) == 0) return hint_for_raising_from_zero(field_limits);
  return hint_for_smaller_steps(max_change, stored, *new_amount, field_limits.refusing);
}

}  // namespace

bool exceeds_percentage(const MaximumChange& max_change, const TenantFields& before,
                        const TenantFields& after) {
  const auto old_amount = literal_amount_of_field(max_change.path, before);
  if (!old_amount) return false;
  const auto new_amount = literal_amount_of_field(max_change.path, after);
  // Removing the number is always too large a change, because the next write could bring it back
  // with any value. So is a ${VARIABLE}, which may expand to any number.
  if (!new_amount || has_placeholder_at(max_change.path, after)) return true;
  const bool is_unchanged =
      *new_amount == *old_amount || (std::isnan(*new_amount) && std::isnan(*old_amount));
  const double allowed_change_times_100 =
      std::abs(static_cast<double>(*old_amount)) * static_cast<double>(max_change.percent);
  // The comparison is negated so that a change to or from NaN counts as too large.
  return !is_unchanged && !(std::abs(static_cast<double>(*new_amount - *old_amount)) * 100 <=
                            allowed_change_times_100);
}

// Handles a change that exceeds the percentage. In three cases the change is allowed anyway, and
// the result is nullopt. Otherwise the result is a hint on what to write instead.
std::optional<std::string> step_in_place_of(const MaximumChange& max_change,
                                            const TenantFields& before, const TenantFields& after,
                                            const FieldLimits& field_limits) {
  const LimitsOnField& limits = field_limits.refusing;
  const bool is_literal = !has_placeholder_at(max_change.path, after);

  // Case 1: a limit forbids the field, and the write removes the field.
  const bool is_field_forbidden = std::ranges::any_of(
      limits, [&](const Limit* limit) { return forbids(*limit, max_change.path); });
  if (is_field_forbidden) {
    if (is_literal && after.find(max_change.path) == nullptr) return std::nullopt;
    return "remove the field";
  }

  const tempo::FieldValue& stored = before.find(max_change.path)->value;
  const long double old_amount = number_in(stored).value_or(0);
  const auto new_amount =
      is_literal ? literal_amount_of_field(max_change.path, after) : std::nullopt;

  // Case 2: the value goes from 0 to an amount within the limits.
  if (old_amount == 0 && new_amount && may_raise_from_zero(*new_amount, field_limits))
    return std::nullopt;

  // Case 3: the stored value already breaks a limit, and jumps to the nearest value that meets all
  // limits. The distance does not matter, because a smaller step would still break the limit.
  if (!meets_all_limits(limits, old_amount)) {
    if (const tempo::FieldValue* nearest = nearest_value_within_limits(limits, old_amount)) {
      if (new_amount == number_in(*nearest)) return std::nullopt;
      return "set it to " + format_for_overrides_file(*nearest) +
             " first, the nearest value within its limits";
    }
  }

  return hint_for_refused_change(max_change, stored, new_amount, field_limits);
}

}  // namespace tempo_admission::policy
