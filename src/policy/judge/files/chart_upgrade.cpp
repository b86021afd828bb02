#include "policy/judge/files/chart_upgrade.hpp"

#include <algorithm>
#include <string>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the filter stops selecting the object only because of the new chart version.
// `filter.chart` must be set.
bool is_deselected_by_chart_version(const ObjectFilter& filter,
                                    const kube::AdmissionRequest& update) {
  if (!selects(filter, update.old_object, update) || selects(filter, update.object, update))
    return false;
  ObjectFilter any_version = filter;
  any_version.chart->bounds.clear();  // This drops conditions such as "<2".
  return selects(any_version, update.object, update);
}

}  // namespace

// Returns whether the request is a chart upgrade after which the rule `to` takes over from `from`.
bool chart_upgrade_switches_rule(const Review& review, const TextRule& from, const TextRule& to) {
  const kube::AdmissionRequest& request = review.request;
  if (!from.filter.chart || request.operation != kube::Operation::update) return false;
  if (from.mode == Mode::off || to.mode == Mode::off) return false;
  if (to.format != from.format) return false;  // The rules are for different kinds of file.
  const bool new_rule_checks_updates = review.is_covered_by(to.filter);
  if (!new_rule_checks_updates) return false;

  // A rule checks only the ConfigMap keys that it lists. The new rule must list every key of the
  // old rule that holds a file, or the upgrade would leave that file unchecked.
  const auto escapes_checks = [&](const std::string& key) {
    if (is_one_of(key, to.keys)) return false;
    return holds_key(request.old_object, key) || holds_key(request.object, key);
  };
  return is_deselected_by_chart_version(from.filter, request) &&
         selects(to.filter, request.object, request) &&
         std::ranges::none_of(from.keys, escapes_checks);
}

}  // namespace tempo_admission::policy
