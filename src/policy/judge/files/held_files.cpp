// Adapts the policy's rules to files that are known to be Tempo's, whatever their labels and keys
// are. The holder is what contains such a file: an object, a ConfigMap that a chart or kustomize
// will make (a planned object), or nothing but the file itself.
#include "policy/judge/files/held_files.hpp"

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

void restrict_to_key(const std::string& key, TextRule& rule) {
  rule.filter.drop_selector();
  rule.keys = {key};
}

// `holder.keys` has the key from which Tempo reads each kind of file. If no rule checks such a key,
// this points all rules for that kind of file at it.
void adapt_to_mounted_keys(const Model& model, const Question& question,
                           std::vector<TextRule>& rules) {
  const Review as_written{question, model};
  for (const auto& [format, key] : question.holder.keys) {
    if (!why_not_judged(as_written, key)) continue;
    for (TextRule& rule : rules)
      if (rule.format == format) restrict_to_key(key, rule);
  }
}

// Returns the planned object in the form that selectors read.
std::string json_of(const kube::PlannedObject& planned) {
  TextBuffer out;
  JsonWriter json(out);
  json.begin_object().begin_object("metadata").text("name", planned.name).begin_object("labels");
  for (const auto& [key, value] : planned.labels) json.key(key).item(value);
  json.end_object().end_object().end_object();
  return out.take();
}

// Returns the filter without its conditions on what is not yet known of the planned object.
ObjectFilter known_part_of(ObjectFilter filter, const kube::PlannedObject& planned,
                           std::string_view namespace_name) {
  if (planned.name.empty()) filter.names.clear();
  if (namespace_name.empty()) filter.namespaces.clear();
  const bool knows_chart = planned.labels.contains(std::string(helm_chart_label));
  if (!knows_chart) filter.chart.reset();
  auto& requirements = filter.selector.requirements;
  // An object counts as Tempo's by its name label or by its chart label. While either is unknown,
  // it may still turn out to be Tempo's.
  const bool may_be_tempos = !knows_chart || !planned.knows_label(std::string(name_label));
  if (may_be_tempos) filter.drop_name_requirement();
  std::erase_if(requirements,
                [&](const auto& requirement) { return !planned.knows_label(requirement.key); });
  return filter;
}

TextRule rule_without_requirements(TextFormat format, const std::string& key) {
  TextRule rule;
  rule.name = to_string(format);
  rule.mode = Mode::warn;
  rule.filter.operations.set();
  rule.format = format;
  rule.keys = {key};
  return rule;
}

// Turns off the rules that will not select the file, and lets the others select it by its key
// alone.
void adapt_to_file(const Model& model, const Question& question, std::vector<TextRule>& rules) {
  const Holder& holder = question.holder;
  const auto& [format, key] = *holder.keys.begin();
  const kube::AdmissionRequest& request = question.request;
  std::vector<std::size_t> selecting_indexes;
  if (!holder.has_namespace || !is_exempt(model.exempt, request))
    selecting_indexes = rules_selecting(model, format, holder.planned,
                                        holder.has_namespace ? request.namespace_name : "");
  for (TextRule& rule : rules) rule.mode = Mode::off;
  bool is_covered = false;
  for (const std::size_t index : selecting_indexes) {
    TextRule& rule = rules[index];
    rule.mode = model.texts[index].mode;
    rule.keys = {key};
    rule.filter = {.operations = rule.filter.operations};
    is_covered |= covers(rule.filter, request.operation);
  }
  if (!is_covered) rules.push_back(rule_without_requirements(format, key));
}

}  // namespace

std::vector<std::size_t> rules_selecting(const Model& model, TextFormat format,
                                         const kube::PlannedObject& planned,
                                         std::string_view namespace_name) {
  const std::string json = json_of(planned);
  kube::JsonReader reader;
  const kube::Object object(reader.read({json}).value_or(kube::JsonValue()));
  kube::AdmissionRequest request;
  request.namespace_name = namespace_name;
  std::vector<std::size_t> by_labels;
  std::vector<std::size_t> despite_labels;
  for (std::size_t index = 0; index < model.texts.size(); ++index) {
    const TextRule& rule = model.texts[index];
    if (rule.format != format || rule.mode == Mode::off) continue;
    ObjectFilter filter = known_part_of(rule.filter, planned, namespace_name);
    const bool may_have_key = planned.key.empty() || is_one_of(planned.key, rule.keys);
    if (may_have_key && selects(filter, object, request)) by_labels.push_back(index);
    filter.drop_selector();
    if (selects(filter, object, request)) despite_labels.push_back(index);
  }
  return by_labels.empty() ? despite_labels : by_labels;
}

std::vector<TextRule> rules_for_holder(const Model& model, const Question& question) {
  std::vector<TextRule> rules = model.texts;
  if (question.holder.is == Holder::Is::object)
    adapt_to_mounted_keys(model, question, rules);
  else
    adapt_to_file(model, question, rules);
  return rules;
}

}  // namespace tempo_admission::policy
