// Keeps only the finding about the strictest bound (a limit's min or max) when a value breaks
// several. A dropped finding still counts against the "effort", the budget of work for a request.
#include "policy/tenants/broken_bounds.hpp"

#include <algorithm>
#include <utility>

#include "policy/model/limit_bounds.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::policy {
namespace {

// Returns null if the finding is about neither bound.
Bound bound_broken_by(const Diagnostic& fault) {
  if (fault.code == code::tenants_below_minimum.code) return &Limit::min;
  const bool is_too_high =
      is_one_of(fault.code, {code::tenants_above_maximum.code, code::tenants_unlimited.code});
  return is_too_high ? &Limit::max : nullptr;
}

}  // namespace

bool is_about_bound(const Diagnostic& fault) {
  return bound_broken_by(fault) != nullptr;
}

void BrokenBounds::add(const Limit& limit, Diagnostic fault) {
  const auto rival = std::ranges::find_if(strictest_, [&](const BrokenBound& kept) {
    return kept.limit->path == limit.path && kept.fault.code == fault.code;
  });
  if (rival == strictest_.end())
    return strictest_.push_back({.limit = &limit, .fault = std::move(fault)});
  // One of the two findings is dropped here, so the cost of having built it is charged now.
  effort_.spend(steps_of(for_finding), "describing what is wrong");
  if (is_stricter(limit, *rival->limit, bound_broken_by(fault)))
    *rival = {.limit = &limit, .fault = std::move(fault)};
}

}  // namespace tempo_admission::policy
