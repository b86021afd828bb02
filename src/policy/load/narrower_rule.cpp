#include "policy/load/narrower_rule.hpp"

#include <algorithm>
#include <vector>

#include "policy/model/glob_sets.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::policy {
namespace {

bool implies(const kube::SelectorRequirement& given, const kube::SelectorRequirement& wanted) {
  using enum kube::SelectorOperator;
  if (given.key != wanted.key) return false;
  if (wanted.op == in) return given.op == in && includes(wanted.values, given.values);
  if (wanted.op == exists) return given.op == in || given.op == exists;
  if (given.op == does_not_exist) return true;
  if (wanted.op == does_not_exist || given.op == exists) return false;
  return given.op == in ? !may_overlap(given.values, wanted.values)
                        : includes(given.values, wanted.values);
}

bool skips_at_least(const std::vector<LabelGlobs>& inner, const std::vector<LabelGlobs>& outer) {
  return std::ranges::all_of(outer, [&](const LabelGlobs& skipped) {
    const auto same_key = std::ranges::find(inner, skipped.key, &LabelGlobs::key);
    return same_key != inner.end() && !same_key->values.empty() &&
           includes(same_key->values, skipped.values);
  });
}

bool selects_within(const ObjectFilter& inner, const ObjectFilter& outer) {
  const auto is_implied = [&](const kube::SelectorRequirement& wanted) {
    return std::ranges::any_of(inner.selector.requirements,
                               [&](const auto& given) { return implies(given, wanted); });
  };
  const bool has_chart = !outer.chart || (inner.chart && inner.chart->chart == outer.chart->chart &&
                                          outer.chart->bounds.empty());
  return has_chart && includes(outer.namespaces, inner.namespaces) &&
         includes(outer.names, inner.names) && (inner.operations & ~outer.operations).none() &&
         skips_at_least(inner.skip_when_label, outer.skip_when_label) &&
         std::ranges::all_of(outer.selector.requirements, is_implied);
}

bool selects_within(const ServiceRule& inner, const ServiceRule& outer) {
  return selects_within(inner.filter, outer.filter) && includes(outer.types, inner.types) &&
         (!outer.is_headless.has_value() || inner.is_headless == outer.is_headless) &&
         (outer.ports.empty() || (!inner.ports.empty() && inner.ports.is_subset_of(outer.ports))) &&
         outer.without_ports.is_subset_of(inner.without_ports) &&
         skips_at_least(inner.skip_when_annotation, outer.skip_when_annotation);
}

}  // namespace

bool is_strictly_narrower(const ServiceRule& narrow, const ServiceRule& wide) {
  return selects_within(narrow, wide) && !selects_within(wide, narrow);
}

}  // namespace tempo_admission::policy
