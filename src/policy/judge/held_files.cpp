#include "policy/judge/held_files.hpp"

#include <string>
#include <vector>

#include "policy/judge/review.hpp"
#include "policy/judge/unjudged.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

void aim_at(const std::string& key, TextRule& rule) {
  rule.filter.selector = {};
  rule.keys = {key};
}

// A key that the policy selects as it is stays with the rules that select it.
void aim_at_mounted_keys(const Model& model, const Question& question,
                         std::vector<TextRule>& rules) {
  const Review as_written{question, model};
  for (const auto& [format, key] : question.holder.keys) {
    if (!why_unjudged(as_written, key)) continue;
    for (TextRule& rule : rules)
      if (rule.format == format) aim_at(key, rule);
  }
}

// What is not known of the future object excludes no rule.
void forget_unknown_place(const Question& question, const kube::Object& object,
                          ObjectFilter& filter) {
  filter.names.clear();
  if (!question.holder.has_namespace) filter.namespaces.clear();
  if (!object.labels().contains(helm_chart_label)) filter.chart.reset();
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

void aim_at_file(const Model& model, const Question& question, std::vector<TextRule>& rules) {
  const auto& [format, key] = *question.holder.keys.begin();
  const kube::AdmissionRequest& request = question.request;
  const kube::Object& object = request.object.present() ? request.object : request.old_object;
  const bool is_left_out = question.holder.has_namespace && is_exempt(model.exempt, request);
  bool is_selected = false;
  for (TextRule& rule : rules) {
    if (rule.format != format || is_left_out) rule.mode = Mode::off;
    if (rule.mode == Mode::off) continue;
    aim_at(key, rule);
    forget_unknown_place(question, object, rule.filter);
    is_selected |= covers(rule.filter, request.operation) && selects(rule.filter, object, request);
  }
  if (!is_selected) rules.push_back(rule_without_requirements(format, key));
}

}  // namespace

std::vector<TextRule> rules_for_holder(const Model& model, const Question& question) {
  std::vector<TextRule> rules = model.texts;
  if (question.holder.is == Holder::Is::object)
    aim_at_mounted_keys(model, question, rules);
  else
    aim_at_file(model, question, rules);
  return rules;
}

}  // namespace tempo_admission::policy
