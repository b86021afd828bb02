#include "tempo_admission/policy/not_judged.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "policy/judge/files/config_map_text.hpp"
#include "policy/judge/files/copies.hpp"
#include "policy/judge/files/held_files.hpp"
#include "policy/judge/files/not_judged.hpp"
#include "policy/judge/files/other_keys.hpp"
#include "policy/judge/files/readings.hpp"
#include "policy/judge/files/unlabelled.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/deletion.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/tempo/recognition.hpp"

namespace tempo_admission::policy {
namespace {

constexpr auto file_names =
    std::to_array<std::string_view>({"overrides.yaml", "overrides.yml", "tempo.yaml", "tempo.yml"});
constexpr std::string_view tempo_word = "tempo";

std::string_view without_gz(std::string_view key) {
  constexpr std::string_view packed = ".gz";
  if (key.ends_with(packed)) key.remove_suffix(packed.size());
  return key;
}

bool is_known_key(const std::vector<TextRule>& rules, std::string_view key) {
  const auto has_key = [key](const TextRule& rule) { return is_one_of(key, rule.keys); };
  return is_one_of(key, file_names) || std::ranges::any_of(rules, has_key);
}

bool looks_like_tempos(const kube::Object& object) {
  if (object.labels().find("helm.sh/chart").value_or("").starts_with("tempo-")) return true;
  for (const auto label : {"app.kubernetes.io/name", "app.kubernetes.io/part-of", "app"})
    if (object.labels().find(label).value_or("").find(tempo_word) != std::string_view::npos)
      return true;
  return object.name().find(tempo_word) != std::string_view::npos ||
         object.generate_name().find(tempo_word) != std::string_view::npos;
}

// A file of tenants under a name of its own.
bool holds_tenants(std::string_view key, std::string_view text, bool is_in_tempos_object) {
  const bool is_yaml = key.ends_with(".yaml") || key.ends_with(".yml");
  return is_yaml && (text.starts_with("overrides:") || text.find("\noverrides:") != text.npos) &&
         (is_in_tempos_object ||
          tempo::recognize(text) == tempo::Recognition{tempo::Recognition::Kind::overrides, true});
}

// Charts can keep the same files in a Secret.
bool holds_files(const Policy& policy, const Question& question) {
  const kube::AdmissionRequest& request = question.request;
  return request.sub_resource.empty() && !is_copy(policy, question) &&
         !only_serves_deletion(request) &&
         (request.is_core("ConfigMap") || request.is_core("Secret"));
}

// The labels that the object lacks for the rule, as "KEY=VALUE" each.
std::vector<std::string> missing_labels(const ObjectFilter& filter, const kube::Object& object) {
  std::vector<std::string> labels;
  for (const auto& wanted : filter.selector.requirements)
    if (wanted.op == kube::SelectorOperator::in && !matches({{wanted}}, object.labels()))
      labels.push_back(wanted.key + '=' + wanted.values.front());
  return labels;
}

// Whether the first thing that keeps the rule from the object is a label that could be added.
bool needs_label(const Review& review, const TextRule& rule) {
  const kube::Object& object = review.request.object;
  if (rule.mode == Mode::off || !review.is_covered_by(rule.filter) ||
      mismatch(rule.filter, object, review.request) != Mismatch::labels)
    return false;
  const auto wanted = unmet_requirement(rule.filter, object.labels())->op;
  return wanted == kube::SelectorOperator::in || wanted == kube::SelectorOperator::exists;
}

std::string need_of(const kube::SelectorRequirement& wanted) {
  switch (wanted.op) {
    case kube::SelectorOperator::in:
      return "needs the label " + wanted.key + ": " + joined(wanted.values, " or ");
    case kube::SelectorOperator::not_in:
      return "is not for the label " + wanted.key + ": " + joined(wanted.values, " or ");
    case kube::SelectorOperator::exists:
      return "needs the label " + wanted.key;
    case kube::SelectorOperator::does_not_exist:
      break;
  }
  return "is not for the label " + wanted.key;
}

// The rest of a sentence about the rule; empty if nothing keeps it from the object.
std::string obstacle(const Review& review, const TextRule& rule) {
  const kube::AdmissionRequest& request = review.request;
  const ObjectFilter& filter = rule.filter;
  if (request.is_core("Secret") && kind_of(rule.format).secrets_webhook.name == nullptr)
    return "is for ConfigMaps, and this is a Secret";
  if (rule.mode == Mode::off) return "is off";
  if (!review.is_covered_by(filter)) return "is not for this operation";
  return missed_condition(filter, request);
}

// An unlabelled ConfigMap may be a copy that no Tempo reads, so it gets no further entry.
void add_files_under_other_keys(const Review& review, std::vector<NotJudged>& found) {
  if (is_exempt(review.model.exempt, review.request)) return;
  const bool is_labelled = review.request.object.labels().find(name_label) == tempo_word;
  for (const auto& [key, format] : files_under_other_keys(review)) {
    const auto listed = std::ranges::find(found, key, &NotJudged::key);
    if (listed != found.end())
      listed->under_other_key = format;
    else if (is_labelled)
      found.push_back({.key = std::string(key),
                       .reason = "no rule covers this key",
                       .lacks_rule = true,
                       .under_other_key = format});
  }
}

}  // namespace

std::string missed_condition(const ObjectFilter& filter, const kube::AdmissionRequest& request) {
  switch (mismatch(filter, request.object, request)) {
    case Mismatch::none:
      return {};
    case Mismatch::labels:
      return need_of(*unmet_requirement(filter, request.object.labels()));
    case Mismatch::namespace_name:
      return "is for other namespaces";
    case Mismatch::name:
      return "is for other names";
    case Mismatch::chart:
      return "is for other charts, or other versions of this one";
    case Mismatch::skipped:
      break;
  }
  return "skips it because of one of its labels (skipWhenLabel)";
}

std::optional<std::string> why_not_selected(const Review& review, const TextRule& rule) {
  const std::string reason = obstacle(review, rule);
  if (reason.empty()) return std::nullopt;
  return "rule '" + rule.name + "' " + reason;
}

std::optional<std::string> why_not_judged(const Review& review, std::string_view key) {
  if (is_exempt(review.model.exempt, review.request))
    return "the policy exempts this namespace or user";
  Effort effort(review.model.text_steps);
  Readings readings(review, review.request.object, effort);
  std::optional<std::string> first;
  for (const TextRule& rule : review.rules) {
    if (!is_one_of(key, rule.keys)) continue;
    const auto why = why_not_selected(review, rule);
    const bool is_on = rule.mode != Mode::off && review.is_covered_by(rule.filter);
    if (!why || (is_on && is_unlabelled_under(review.model, rule, review.request, readings)))
      return std::nullopt;
    if (!first) first = why;
  }
  return first.value_or("no rule covers this key");
}

bool is_copy(const Policy& policy, const Question& question) {
  return !original_of({question, policy.model()}, question.request.object).empty();
}

std::vector<NotJudged> not_judged(const Policy& policy, const Question& question) {
  const Model& model = in_namespace(policy, question).model();
  const kube::AdmissionRequest& request = question.request;
  std::vector<NotJudged> found;
  if (!holds_files(policy, question) || is_of_other_product(request.object)) return found;
  const auto rules = rules_for_holder(model, question);
  const Review review{question, model, rules};
  const bool is_tempos = looks_like_tempos(request.object);
  for (const auto& map : {request.object.data(), request.object.binary_data()}) {
    for (const auto& [key, value] : map.entries()) {
      const auto name = without_gz(key);
      const bool is_file =
          is_known_key(rules, name) || holds_tenants(key, value.string_or_empty(), is_tempos);
      if (!is_file || holds_data_source(request.object, key)) continue;
      if (!is_tempos && is_foreign_file(value.string_or_empty(), "overrides:")) continue;
      if (auto why = why_not_judged(review, name))
        found.push_back({.key = std::string(key),
                         .reason = *std::move(why),
                         .lacks_rule = !is_exempt(model.exempt, request)});
    }
  }
  if (is_tempos) add_files_under_other_keys(review, found);
  return found;
}

NotJudged unguarded(const Policy& policy, const kube::AdmissionRequest& request,
                    const std::string& key) {
  NotJudged found{key, "no rule covers this key"};
  const Review review{{request}, policy.model()};
  for (const TextRule& rule : review.rules) {
    if (!is_one_of(without_gz(key), rule.keys)) continue;
    const auto why = why_not_selected(review, rule);
    if (why && rule.filter.is_by_name) continue;  // It is about another ConfigMap.
    // A tempo.yaml gets its warnings without labels, too.
    if (!why || (rule.mode == Mode::warn && rule.format == TextFormat::config)) return {};
    if (!found.labels.empty()) continue;
    found.reason = *why;
    if (needs_label(review, rule)) found.labels = missing_labels(rule.filter, request.object);
  }
  return found;
}

bool guards_secret(const Policy& policy, const kube::AdmissionRequest& request,
                   std::string_view key) {
  const Review review{{request}, policy.model()};
  return std::ranges::any_of(review.rules, [&](const TextRule& rule) {
    return rule.wants_secrets && is_one_of(key, rule.keys) && !why_not_selected(review, rule);
  });
}

std::vector<std::string> judged_keys(const Policy& policy, const Question& question) {
  const kube::Object& object = question.request.object;
  std::vector<std::string> keys;
  if (!holds_files(policy, question)) return keys;
  const Model& model = in_namespace(policy, question).model();
  const auto rules = rules_for_holder(model, question);
  const Review review{question, model, rules};
  for (const auto& map : {object.data(), object.binary_data()})
    for (const auto& [key, value] : map.entries())
      if (!why_not_judged(review, without_gz(key)) && !holds_data_source(object, key))
        keys.emplace_back(key);
  return keys;
}

}  // namespace tempo_admission::policy
