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
Bound violated_bound(const Diagnostic& diagnostic) {
  if (diagnostic.code == code::tenants_below_minimum.code) return &Limit::min;
  const bool is_too_high =
      is_one_of(diagnostic.code, {code::tenants_above_maximum.code, code::tenants_unlimited.code});
  return is_too_high ? &Limit::max : nullptr;
}

}  // namespace

bool is_about_bound(const Diagnostic& diagnostic) {
  return violated_bound(diagnostic) != nullptr;
}

// Keeps one finding for each field (`path`) and code: the finding with the strictest bound.
void BrokenBounds::add(const Limit& limit, Diagnostic diagnostic) {
  const auto existing = std::ranges::find_if(strictest_, [&](const BrokenBound& candidate) {
    return candidate.limit->path == limit.path && candidate.fault.code == diagnostic.code;
  });
  if (existing == strictest_.end())
    return strictest_.push_back({.limit = &limit, .fault = std::move(diagnostic)});
  // One of the two findings is about to be dropped. Charge the cost of building it to the CPU
  // budget here, because the caller pays only for the findings that are kept.
  effort_.spend(steps_of(for_finding), "describing what is wrong");
  if (is_stricter(limit, *existing->limit, violated_bound(diagnostic)))
    *existing = {.limit = &limit, .fault = std::move(diagnostic)};
}

}  // namespace tempo_admission::policy
