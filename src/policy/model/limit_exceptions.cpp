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

enum class Precedence : std::uint8_t { plain, for_namespaces, for_tenants, dated };

Precedence precedence_of(const Limit& limit) {
  if (limit.until) return Precedence::dated;
  if (!limit.is_exception) return Precedence::plain;
  return limit.tenants.empty() ? Precedence::for_namespaces : Precedence::for_tenants;
}

// Moves the bound into a limit of its own, so that the other demands stay on the excepted tenants.
Limit split_off(Bound bound, Limit& general, const Globs& excepted) {
  Limit part = general;
  part.min = part.max = std::nullopt;
  part.allowed.clear();
  part.pattern = nullptr;
  part.required = part.forbidden = false;
  part.*bound = std::exchange(general.*bound, std::nullopt);
  part.except.insert(part.except.end(), excepted.begin(), excepted.end());
  return part;
}

void note_end_of(const Limit& exception, std::chrono::sys_days last_day,
                 std::vector<Limit>& limits) {
  for (Limit& general : limits) {
    const bool shares_a_bound = (exception.min && general.min) || (exception.max && general.max);
    if (shares_a_bound && may_replace(exception, general))
      general.ended_exceptions.push_back({exception.tenants, last_day});
  }
}

void apply_exceptions(Bound bound, std::vector<Limit>& limits) {
  std::vector<const Limit*> exceptions;
  for (const Limit& limit : limits)
    if (limit.is_exception && limit.*bound) exceptions.push_back(&limit);
  std::vector<Limit> parts;
  for (Limit& general : limits) {
    if (!(general.*bound)) continue;
    Globs excepted;
    bool is_replaced_for_all = false;
    for (const Limit* exception : exceptions) {
      if (!may_replace(*exception, general)) continue;
      is_replaced_for_all |= exception->tenants.empty();
      std::ranges::copy(exception->tenants, std::back_inserter(excepted));
    }
    if (is_replaced_for_all)
      general.*bound = std::nullopt;
    else if (!excepted.empty())
      parts.push_back(split_off(bound, general, excepted));
  }
  limits.insert(limits.end(), parts.begin(), parts.end());
}

}  // namespace

bool may_replace(const Limit& exception, const Limit& general) {
  return precedence_of(exception) > precedence_of(general) && general.path == exception.path &&
         exception.mode >= general.mode;
}

std::vector<Limit> limits_at(std::optional<std::string_view> namespace_name,
                             std::optional<std::chrono::sys_seconds> now,
                             std::vector<Limit> limits) {
  std::erase_if(limits, [&](const Limit& one) {
    if (one.mode == Mode::off) return true;
    if (one.namespaces.empty()) return false;
    if (!namespace_name) return one.is_exception && one.tenants.empty();
    return !matches_any(one.namespaces, *namespace_name);
  });
  for (const Limit& one : limits)
    if (one.until && is_past(one.until, now)) note_end_of(one, *one.until, limits);
  std::erase_if(limits, [&](const Limit& one) { return is_past(one.until, now); });
  for (const Bound bound : {&Limit::min, &Limit::max}) apply_exceptions(bound, limits);
  std::erase_if(limits, [](const Limit& one) { return !demands_something(one); });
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
  for (const EndedException& one : limit.ended_exceptions) add(one.tenants);
  return sum;
}

}  // namespace tempo_admission::policy
