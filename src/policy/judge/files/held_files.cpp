#include "policy/judge/files/held_files.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/files/not_judged.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/base/json_writer.hpp"
#include "tempo_admission/base/text_buffer.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/text.hpp"

namespace tempo_admission::policy {
namespace {

bool is_checked_by_some_rule(const Review& review, std::string_view key) {
  return !why_not_judged(review, key).has_value();
}

// Makes the rule check this key, whatever labels the object has.
void retarget_rule_to_key(const std::string& key, TextRule& rule) {
  rule.filter.drop_selector();
  rule.keys = {key};
}

// Ensures that the rules check the data keys from which Tempo reads its files
// (`question.holder.keys`). If no rule checks such a key, all rules for that kind of file are
// changed to check it.
void make_rules_check_keys_that_tempo_mounts(const Model& model, const Question& question,
                                             std::vector<TextRule>& rules) {
  const Review with_original_rules{question, model};
  for (const auto& [format, key] : question.holder.keys) {
    if (is_checked_by_some_rule(with_original_rules, key)) continue;
    for (TextRule& rule : rules)
      if (rule.format == format) retarget_rule_to_key(key, rule);
  }
}

// Returns the name and labels of the planned object as JSON, so that selectors can be matched
// against it. A planned object is the ConfigMap that a chart or kustomize will generate from a file
// on disk.
std::string planned_object_json(const kube::PlannedObject& planned) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_object().begin_object("metadata").text("name", planned.name).begin_object("labels");
  for (const auto& [key, value] : planned.labels) json.key(key).item(value);
  json.end_object().end_object().end_object();
  return out.take();
}

// Returns the filter without the conditions that cannot be tested yet, because the planned object's
// name, namespace or labels are unknown.
ObjectFilter drop_conditions_on_unknown_metadata(ObjectFilter filter,
                                                 const kube::PlannedObject& planned,
                                                 std::string_view namespace_name) {
  if (planned.name.empty()) filter.names.clear();
  if (namespace_name.empty()) filter.namespaces.clear();
  const bool knows_chart = planned.labels.contains(std::string(helm_chart_label));
  if (!knows_chart) filter.chart.reset();
  // An object meets the requirement app.kubernetes.io/name=tempo either by that label or by the
  // helm.sh/chart label of a Tempo chart. So the requirement can be tested only if both are known.
  const bool knows_both_labels = knows_chart && planned.is_label_known(std::string(name_label));
  if (!knows_both_labels) filter.drop_name_requirement();
  std::erase_if(filter.selector.requirements,
                [&](const auto& requirement) { return !planned.is_label_known(requirement.key); });
  return filter;
}

}  // namespace

// Returns the indexes of the rules for a file in a ConfigMap that is yet to be generated. Rules
// that match in full are preferred. If there are none, label selectors and keys are ignored, since
// the file is known to be Tempo's.
std::vector<std::size_t> find_rules_for_planned_object(const Model& model, TextFormat format,
                                                       const kube::PlannedObject& planned,
                                                       std::string_view namespace_name) {
  const std::string json = planned_object_json(planned);
  kube::JsonReader reader;
  const kube::Object object(reader.read({json}).value_or(kube::JsonValue()));
  kube::AdmissionRequest request;
  request.namespace_name = namespace_name;
  std::vector<std::size_t> full_matches;
  std::vector<std::size_t> loose_matches;
  for (std::size_t index = 0; index < model.texts.size(); ++index) {
    const TextRule& rule = model.texts[index];
    if (rule.format != format || rule.mode == Mode::off) continue;
    ObjectFilter filter = drop_conditions_on_unknown_metadata(rule.filter, planned, namespace_name);
    const bool may_have_key = planned.key.empty() || is_one_of(planned.key, rule.keys);
    if (may_have_key && selects(filter, object, request)) full_matches.push_back(index);
    filter.drop_selector();
    if (selects(filter, object, request)) loose_matches.push_back(index);
  }
  return full_matches.empty() ? loose_matches : full_matches;
}

bool skips_planned_object(const TextRule& rule, const kube::PlannedObject& planned) {
  return std::ranges::any_of(rule.filter.skip_when_label, [&](const LabelGlobs& skipped) {
    const auto label = planned.labels.find(skipped.key);
    return label != planned.labels.end() && matches_any(skipped.values, label->second);
  });
}

namespace {

// Creates a rule for a file that the policy does not cover, as in an exempt namespace, because
// errors can only be reported under a rule. The rule only warns, since the policy would not refuse
// the file.
TextRule make_warning_only_rule(TextFormat format, const std::string& key) {
  TextRule rule;
  rule.name = to_string(format);
  rule.mode = Mode::warn;
  rule.filter.operations.set();
  rule.format = format;
  rule.keys = {key};
  return rule;
}

// Adapts the rules to a file that is not in a Kubernetes object yet, such as a tempo.yaml on disk.
// The rules that would select the file stay on, and the rest are turned off. If no remaining rule
// covers the request's operation, a rule that only warns is added.
void make_rules_check_file_without_config_map(const Model& model, const Question& question,
                                              std::vector<TextRule>& rules) {
  const Holder& holder = question.holder;
  const auto& [format, key] = *holder.keys.begin();  // A standalone file has exactly one key.
  const kube::AdmissionRequest& request = question.request;
  std::vector<std::size_t> selecting_indexes;
  // If the file's namespace is unknown, the request has a placeholder namespace, which must not
  // make the file exempt.
  const bool is_file_exempt = holder.has_namespace && is_exempt(model.exempt, request);
  if (!is_file_exempt)
    selecting_indexes = find_rules_for_planned_object(
        model, format, holder.planned, holder.has_namespace ? request.namespace_name : "");
  for (TextRule& rule : rules) rule.mode = Mode::off;
  bool is_covered = false;
  for (const std::size_t index : selecting_indexes) {
    TextRule& rule = rules[index];
    rule.mode = model.texts[index].mode;
    rule.keys = {key};
    // The rule is already chosen, so its conditions on the object must not be tested again.
    rule.filter = {.operations = rule.filter.operations};
    is_covered |= covers(rule.filter, request.operation);
  }
  if (!is_covered) rules.push_back(make_warning_only_rule(format, key));
}

}  // namespace

std::vector<TextRule> rules_for_holder(const Model& model, const Question& question) {
  std::vector<TextRule> rules = model.texts;
  if (question.holder.is == Holder::Is::object)
    make_rules_check_keys_that_tempo_mounts(model, question, rules);
  else
    make_rules_check_file_without_config_map(model, question, rules);
  return rules;
}

}  // namespace tempo_admission::policy
