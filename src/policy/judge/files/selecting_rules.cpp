// Decides whether a rule of the policy applies to a request. A rule has a filter, which selects
// objects by their labels, namespace and name, and a list of data keys such as "tempo.yaml". An
// object is "under" the rule if the filter selects it and one of those keys holds a file to check.
#include "policy/judge/files/selecting_rules.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/chart_upgrade.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/files_of_write.hpp"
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

bool rule_selects_new_object(const TextRule& rule, const kube::AdmissionRequest& request) {
  return request.operation != kube::Operation::remove && request.object.present() &&
         selects(rule.filter, request.object, request) &&
         holds_file_under_rule_keys(rule, request.object);
}

// Returns whether the rule selects the stored object, and either the stored or the new object has
// the rule's file. The new object counts because one update could add the file and remove the
// selected label. The file would go unchecked, yet Tempo would read it, because pods mount a
// ConfigMap by name.
bool rule_selects_stored_object(const TextRule& rule, const kube::AdmissionRequest& request) {
  const auto& stored = request.old_object;
  if (!stored.present() || !selects(rule.filter, stored, request)) return false;
  const bool new_object_has_file =
      request.object.present() && holds_file_under_rule_keys(rule, request.object);
  return new_object_has_file || holds_file_under_rule_keys(rule, stored);
}

// Returns the rule that takes the ConfigMap over from `rule` in this request, or null. That happens
// in a chart upgrade, if the two rules select different versions of the Helm chart.
const TextRule* find_rule_after_chart_upgrade(const Review& review, const TextRule& rule) {
  for (const TextRule& later_rule : review.rules)
    if (chart_upgrade_switches_rule(review, rule, later_rule)) return &later_rule;
  return nullptr;
}

// Returns the rule that selected the ConfigMap until this chart upgrade moved it to `rule`, or
// null.
const TextRule* find_rule_before_chart_upgrade(const Review& review, const TextRule& rule) {
  for (const TextRule& earlier_rule : review.rules)
    if (chart_upgrade_switches_rule(review, earlier_rule, rule)) return &earlier_rule;
  return nullptr;
}

// Starts the rule's evaluation of the reviewed ConfigMap, and records whether the rule selects the
// stored and the new object. Returns nullopt if the rule has nothing to check.
std::optional<ConfigMapUnderRule> under_rule(const Review& review, const TextRule& rule,
                                             FilesOfWrite& files) {
  const bool was_selected = rule_selects_stored_object(rule, review.request);
  const bool is_selected = rule_selects_new_object(rule, review.request);
  if (!was_selected && !is_selected) return std::nullopt;
  ConfigMapUnderRule config_map{.review = review,
                                .rule = rule,
                                .request = review.request,
                                .readings = files.readings(),
                                .files = files,
                                .was_selected = was_selected,
                                .is_selected = is_selected};
  if (const TextRule* earlier_rule =
          was_selected ? nullptr : find_rule_before_chart_upgrade(review, rule)) {
    // An upgrade brings the ConfigMap under this rule. The stored object counts as selected too, so
    // that the two objects are compared as in any update.
    config_map.earlier_rule = earlier_rule;
    config_map.was_selected = true;
  }
  if (const TextRule* later_rule =
          is_selected ? nullptr : find_rule_after_chart_upgrade(review, rule)) {
    // A chart upgrade hands the ConfigMap over to another rule, which validates the new files. But
    // if this rule restricts who may change tenants, or how, those restrictions still apply to the
    // upgrade. So the new object counts as selected, as long as it has the file.
    if (!protects_tenants(rule)) return std::nullopt;
    config_map.later_rule = later_rule;
    config_map.is_selected = holds_file_under_rule_keys(rule, review.request.object);
  }
  return config_map;
}

}  // namespace

bool holds_file_under_rule_keys(const TextRule& rule, const kube::Object& object) {
  return std::ranges::any_of(rule.keys, [&](const std::string& key) {
    return holds_key(object, key) && !holds_data_source(object, key);
  });
}

// Returns whether the rule is on, and is for the request's operation and kind of object.
bool is_for_request(const TextRule& rule, const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  if (rule.mode == Mode::off || !review.is_covered_by(rule.filter)) return false;
  // Only some kinds of file are checked in Secrets too: the kinds that have a `secrets_webhook`.
  if (request.is_core("Secret") && kind_of(rule.format).secrets_webhook.name == nullptr)
    return false;
  return request.operation != kube::Operation::remove || judges_deletion(rule);
}

SelectedRules select_rules(const Review& review, FilesOfWrite& files) {
  SelectedRules selected{.review = review, .files = files};
  for (const TextRule& rule : review.rules) {
    if (!is_for_request(rule, review)) continue;
    auto evaluation = under_rule(review, rule, files);
    if (!evaluation) continue;
    const auto index = evaluation->rule_index();
    selected.by_index.emplace(index, *std::move(evaluation));
  }
  return selected;
}

}  // namespace tempo_admission::policy
