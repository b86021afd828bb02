// Works out which limits of a policy hold in a namespace at a given time. An "exception" is a limit
// whose bounds (min and max) replace those of a general limit for some tenants or namespaces. A
// "dated" exception has a last day, `until`.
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

// A limit can replace only limits that come earlier in this order.
enum class Precedence : std::uint8_t { plain, for_namespaces, for_tenants, dated };

Precedence precedence_of(const Limit& limit) {
  if (limit.until) return Precedence::dated;
  if (!limit.is_exception) return Precedence::plain;
  return limit.tenants.empty() ? Precedence::for_namespaces : Precedence::for_tenants;
}

// Moves one bound out of `general` into a new limit, which spares the `excepted` tenants, and
// returns that limit. The rest of `general`, such as its pattern, still applies to those tenants.
Limit split_off(Bound bound, Limit& general, const Globs& excepted) {
  Limit bound_only = general;
  bound_only.min = bound_only.max = std::nullopt;
  bound_only.allowed.clear();
  bound_only.pattern = nullptr;
  bound_only.required = bound_only.forbidden = false;
  bound_only.*bound = std::exchange(general.*bound, std::nullopt);
  bound_only.except.insert(bound_only.except.end(), excepted.begin(), excepted.end());
  return bound_only;
}

// Records the exception in the limits that it used to replace, so that a refusal can mention it.
void record_ended_exception(const Limit& exception, std::chrono::sys_days last_day,
                            std::vector<Limit>& limits) {
  for (Limit& general : limits) {
    const bool shares_a_bound = (exception.min && general.min) || (exception.max && general.max);
    if (shares_a_bound && takes_precedence(exception, general))
      general.ended_exceptions.push_back({.tenants = exception.tenants, .last_day = last_day});
  }
}

// Lifts the bound of each limit for the tenants that have an exception to it.
void apply_exceptions(Bound bound, std::vector<Limit>& limits) {
  std::vector<const Limit*> exceptions;
  for (const Limit& limit : limits)
    if (limit.is_exception && limit.*bound) exceptions.push_back(&limit);
  std::vector<Limit> split_limits;
  for (Limit& general : limits) {
    if (!(general.*bound)) continue;
    Globs excepted;
    bool is_replaced_for_all = false;
    for (const Limit* exception : exceptions) {
      if (!takes_precedence(*exception, general)) continue;
      is_replaced_for_all |= exception->tenants.empty();
      std::ranges::copy(exception->tenants, std::back_inserter(excepted));
    }
    if (is_replaced_for_all)
      general.*bound = std::nullopt;
    else if (!excepted.empty())
      split_limits.push_back(split_off(bound, general, excepted));
  }
  limits.insert(limits.end(), split_limits.begin(), split_limits.end());
}

}  // namespace

bool takes_precedence(const Limit& exception, const Limit& general) {
  return precedence_of(exception) > precedence_of(general) && general.path == exception.path &&
         exception.mode >= general.mode;
}

std::vector<Limit> limits_at(std::optional<std::string_view> namespace_name,
                             std::optional<std::chrono::sys_seconds> now,
                             std::vector<Limit> limits) {
  std::erase_if(limits, [&](const Limit& limit) {
    if (limit.mode == Mode::off) return true;
    if (limit.namespaces.empty()) return false;
    // An unknown namespace could be any, so the limit is kept. Only an exception for whole
    // namespaces is dropped, because it would lift the general bound for every tenant.
    if (!namespace_name) return limit.is_exception && limit.tenants.empty();
    return !matches_any(limit.namespaces, *namespace_name);
  });
  for (const Limit& limit : limits)
    if (limit.until && is_past(limit.until, now))
      record_ended_exception(limit, *limit.until, limits);
  std::erase_if(limits, [&](const Limit& limit) { return is_past(limit.until, now); });
  for (const Bound bound : {&Limit::min, &Limit::max}) apply_exceptions(bound, limits);
  std::erase_if(limits, [](const Limit& limit) { return !demands_something(limit); });
  return limits;
}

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
