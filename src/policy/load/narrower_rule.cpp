#include "policy/load/narrower_rule.hpp"

#include <algorithm>
#include <vector>

#include "policy/model/glob_sets.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "tempo_admission/kube/label_selector.hpp"

namespace tempo_admission::policy {
namespace {

bool requirement_implies(const kube::SelectorRequirement& premise,
                         const kube::SelectorRequirement& conclusion) {
  using enum kube::SelectorOperator;
  if (premise.key != conclusion.key) return false;
  if (conclusion.op == in) return premise.op == in && includes(conclusion.values, premise.values);
  if (conclusion.op == exists) return premise.op == in || premise.op == exists;
  if (premise.op == does_not_exist) return true;
  if (conclusion.op == does_not_exist || premise.op == exists) return false;
  return premise.op == in ? !may_overlap(premise.values, conclusion.values)
                          : includes(premise.values, conclusion.values);
}

bool skips_every_label_skipped_by(const std::vector<LabelGlobs>& inner,
                                  const std::vector<LabelGlobs>& outer) {
  return std::ranges::all_of(outer, [&](const LabelGlobs& skipped) {
    const auto same_key = std::ranges::find(inner, skipped.key, &LabelGlobs::key);
    return same_key != inner.end() && !same_key->values.empty() &&
           includes(same_key->values, skipped.values);
  });
}

bool selects_subset_of(const ObjectFilter& inner, const ObjectFilter& outer) {
  const auto is_implied = [&](const kube::SelectorRequirement& conclusion) {
    return std::ranges::any_of(inner.selector.requirements, [&](const auto& premise) {
      return requirement_implies(premise, conclusion);
    });
  };
  const bool is_chart_covered =
      !outer.chart ||
      (inner.chart && inner.chart->chart == outer.chart->chart && outer.chart->bounds.empty());
  return is_chart_covered && includes(outer.namespaces, inner.namespaces) &&
         includes(outer.names, inner.names) && (inner.operations & ~outer.operations).none() &&
         skips_every_label_skipped_by(inner.skip_when_label, outer.skip_when_label) &&
         std::ranges::all_of(outer.selector.requirements, is_implied);
}

bool selects_subset_of(const ServiceRule& inner, const ServiceRule& outer) {
  return selects_subset_of(inner.filter, outer.filter) && includes(outer.types, inner.types) &&
         (!outer.is_headless.has_value() || inner.is_headless == outer.is_headless) &&
         (outer.ports.empty() || (!inner.ports.empty() && inner.ports.is_subset_of(outer.ports))) &&
         outer.without_ports.is_subset_of(inner.without_ports) &&
         skips_every_label_skipped_by(inner.skip_when_annotation, outer.skip_when_annotation);
}

}  // namespace

bool is_strictly_narrower(const ServiceRule& narrow, const ServiceRule& wide) {
  return selects_subset_of(narrow, wide) && !selects_subset_of(wide, narrow);
}

}  // namespace tempo_admission::policy
