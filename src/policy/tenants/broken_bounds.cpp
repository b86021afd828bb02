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

// Returns a pointer to the member of Limit that the finding is about, or null if the finding is
// about neither bound. A value that means "unlimited" breaks the max.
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

// Keeps one finding for each field (`path`) and code: the finding with the strictest bound.
void BrokenBounds::add(const Limit& limit, Diagnostic fault) {
  const auto rival = std::ranges::find_if(strictest_, [&](const BrokenBound& kept) {
    return kept.limit->path == limit.path && kept.fault.code == fault.code;
  });
  if (rival == strictest_.end())
    return strictest_.push_back({.limit = &limit, .fault = std::move(fault)});
  // Every finding that was built is charged to `effort_`, the request's budget of work. The caller
  // pays only for the kept findings, and one of these two is about to be dropped.
  effort_.spend(steps_of(for_finding), "describing what is wrong");
  if (is_stricter(limit, *rival->limit, bound_broken_by(fault)))
    *rival = {.limit = &limit, .fault = std::move(fault)};
}

}  // namespace tempo_admission::policy
