#include "policy/model/limit_exceptions.hpp"

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/model/limit_bounds.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

// The rank of a limit in the policy. An exception replaces only limits of a lower rank.
enum class Precedence : std::uint8_t { plain, for_namespaces, for_tenants, dated };

Precedence precedence_of(const Limit& limit) {
  if (limit.until) return Precedence::dated;
  if (!limit.is_exception) return Precedence::plain;
  return limit.tenants.empty() ? Precedence::for_namespaces : Precedence::for_tenants;
}

// Exempts the `excepted` tenants from the `min` or the `max` of the limit `general`. `min_or_max`
// is &Limit::min or &Limit::max.
//
// The other constraints of `general`, such as its pattern, must still apply to these tenants. So
// the bound is moved from `general` into a new limit that excludes them. Returns the new limit.
Limit split_off_min_or_max_excluding_tenants(Bound min_or_max, Limit& general,
                                             const Globs& excepted) {
  Limit bound_only = general;
  for (const Demand& demand : limit_demands) demand.remove_from(bound_only);
  bound_only.*min_or_max = std::exchange(general.*min_or_max, std::nullopt);
  bound_only.except.insert(bound_only.except.end(), excepted.begin(), excepted.end());
  return bound_only;
}

// Records an ended exception in the limits that it used to replace. A refusal can then tell the
// user that the exception has ended.
void record_expired_exception_in_limits(const Limit& exception, std::chrono::sys_days last_day,
                                        std::vector<Limit>& limits) {
  for (Limit& general : limits) {
    const bool shares_a_bound = (exception.min && general.min) || (exception.max && general.max);
    if (shares_a_bound && takes_precedence(exception, general))
      general.ended_exceptions.push_back({.tenants = exception.tenants, .last_day = last_day});
  }
}

// Exempts the tenants of each exception from the min, or the max, of the limits that it replaces.
void apply_exceptions(Bound min_or_max, std::vector<Limit>& limits) {
  std::vector<const Limit*> exceptions;
  for (const Limit& limit : limits)
    if (limit.is_exception && limit.*min_or_max) exceptions.push_back(&limit);
  std::vector<Limit> split_limits;
  for (Limit& general : limits) {
    if (!(general.*min_or_max)) continue;
    Globs excepted;
    bool is_replaced_for_all = false;
    for (const Limit* exception : exceptions) {
      if (!takes_precedence(*exception, general)) continue;
      // An exception that lists no tenants applies to all tenants.
      is_replaced_for_all |= exception->tenants.empty();
      std::ranges::copy(exception->tenants, std::back_inserter(excepted));
    }
    if (is_replaced_for_all)
      general.*min_or_max = std::nullopt;
    else if (!excepted.empty())
      split_limits.push_back(split_off_min_or_max_excluding_tenants(min_or_max, general, excepted));
  }
  limits.insert(limits.end(), split_limits.begin(), split_limits.end());
}

}  // namespace

bool takes_precedence(const Limit& exception, const Limit& general) {
  // An exception that only warns must not replace an enforced limit. Its tenants would be left
  // without any enforced bound.
  const bool is_mode_as_strict = exception.mode >= general.mode;
  return precedence_of(exception) > precedence_of(general) && general.path == exception.path &&
         is_mode_as_strict;
}

// If `now` is nullopt, every limit with an end date counts as expired.
std::vector<Limit> limits_at(std::optional<std::string_view> namespace_name,
                             std::optional<std::chrono::sys_seconds> now,
                             std::vector<Limit> limits) {
  std::erase_if(limits, [&](const Limit& limit) {
    if (limit.mode == Mode::off) return true;
    if (limit.namespaces.empty()) return false;
    // An unknown namespace could be any, so keep the limit. But drop an exception for whole
    // namespaces, which would otherwise lift the general `min` or `max` for every tenant.
    if (!namespace_name) return limit.is_exception && limit.tenants.empty();
    return !matches_any(limit.namespaces, *namespace_name);
  });
  for (const Limit& limit : limits)
    if (limit.until && is_past(limit.until, now))
      record_expired_exception_in_limits(limit, *limit.until, limits);
  std::erase_if(limits, [&](const Limit& limit) { return is_past(limit.until, now); });
  for (const Bound min_or_max : {&Limit::min, &Limit::max}) apply_exceptions(min_or_max, limits);
  // Drop the limits that are now empty, because an exception has replaced their only `min` or
  // `max`.
  std::erase_if(limits, [](const Limit& limit) { return !demands_something(limit); });
  return limits;
}

// The cost has a fixed part for each name (`for_text`), and a part for each byte of the name
// (`for_byte`).
GlobCost cost_of_names(const Limit& limit) {
  GlobCost sum;
  const auto add = [&sum](const Globs& globs) {
    const GlobCost cost = cost_of(globs);
    sum.for_text += cost.for_text;
    sum.for_byte += cost.for_byte;
  };
  add(limit.tenants);
  add(limit.except);
  for (const EndedException& ended : limit.ended_exceptions) add(ended.tenants);
  return sum;
}

}  // namespace tempo_admission::policy
