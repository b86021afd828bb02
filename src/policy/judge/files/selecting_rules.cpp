// Decides whether a rule of the policy applies to a request. An object is "under" a rule if the
// rule's filter selects it, and it has a file with one of the rule's keys.
#include "policy/judge/files/selecting_rules.hpp"

#include <algorithm>
#include <optional>
#include <string>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/chart_upgrade.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/unlabelled.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

bool holds_any_key(const TextRule& rule, const kube::Object& object) {
  return std::ranges::any_of(rule.keys, [&](const std::string& key) {
    return holds_key(object, key) && !holds_data_source(object, key);
  });
}

bool is_under(const TextRule& rule, const kube::AdmissionRequest& request) {
  return request.operation != kube::Operation::remove && request.object.present() &&
         selects(rule.filter, request.object, request) && holds_any_key(rule, request.object);
}

// A stored object without the key counts as under the rule if this update adds the key. Otherwise
// one update could remove the key, and the next could add it back and drop the label.
bool was_under(const TextRule& rule, const kube::AdmissionRequest& request) {
  const auto& stored = request.old_object;
  if (!stored.present() || !selects(rule.filter, stored, request)) return false;
  const bool gets_text = request.object.present() && holds_any_key(rule, request.object);
  return gets_text || holds_any_key(rule, stored);
}

}  // namespace

bool is_for_request(const TextRule& rule, const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  if (rule.mode == Mode::off || !review.is_covered_by(rule.filter)) return false;
  // Only some kinds of file are checked in Secrets.
  if (request.is_core("Secret") && kind_of(rule.format).secrets_webhook.name == nullptr)
    return false;
  return request.operation != kube::Operation::remove || judges_deletion(rule);
}

std::optional<ConfigMapUnderRule> under_rule(const Review& review, const TextRule& rule,
                                             ReviewReadings& readings) {
  const bool was_selected = was_under(rule, review.request);
  const bool is_selected = is_under(rule, review.request);
  if (!was_selected && !is_selected) return std::nullopt;
  ConfigMapUnderRule config_map{.review = review,
                                .rule = rule,
                                .request = review.request,
                                .readings = readings,
                                .was_selected = was_selected,
                                .is_selected = is_selected};
  // Rules can be limited to some versions of a Helm chart, so an upgrade can move the ConfigMap
  // from one rule to another.
  for (const TextRule& other_rule : review.rules) {
    if (!is_selected && upgrade_moves(review, rule, other_rule)) {
      // The ConfigMap leaves this rule, which now checks only who may change tenants, and how.
      // For that check it still counts as selected, as long as it has the rule's file.
      if (!protects_tenants(rule)) return std::nullopt;
      config_map.is_selected = holds_any_key(rule, review.request.object);
      config_map.later_rule = &other_rule;
      break;
    }
    if (config_map.was_selected || !upgrade_moves(review, other_rule, rule)) continue;
    // The ConfigMap enters this rule, which compares it with the stored one as in any update.
    config_map.was_selected = true;
    config_map.earlier_rule = &other_rule;
  }
  return config_map;
}

}  // namespace tempo_admission::policy
