// Detects that the upgrade of a Helm chart moves a ConfigMap from the policy's rule for the old
// versions of that chart to the rule for the new ones.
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

bool leaves_only_by_version(const ObjectFilter& filter, const kube::AdmissionRequest& update) {
  if (!selects(filter, update.old_object, update) || selects(filter, update.object, update))
    return false;
  ObjectFilter any_version = filter;
  any_version.chart->bounds.clear();
  return selects(any_version, update.object, update);
}

}  // namespace

bool upgrade_moves(const Review& review, const TextRule& from, const TextRule& to) {
  const kube::AdmissionRequest& request = review.request;
  if (!from.filter.chart || request.operation != kube::Operation::update ||
      from.mode == Mode::off || to.mode == Mode::off || to.format != from.format ||
      !review.is_covered_by(to.filter))
    return false;
  const auto stays_checked = [&](const std::string& key) {
    return is_one_of(key, to.keys) ||
           !(holds_key(request.old_object, key) || holds_key(request.object, key));
  };
  return leaves_only_by_version(from.filter, request) &&
         selects(to.filter, request.object, request) &&
         std::ranges::all_of(from.keys, stays_checked);
}

}  // namespace tempo_admission::policy
