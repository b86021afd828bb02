#include "tempo_admission/policy/not_judged.hpp"

#include <algorithm>
#include <array>
#include <optional>
#include <string_view>

#include "policy/judge/config_map_text.hpp"
#include "policy/judge/copies.hpp"
#include "policy/judge/held_files.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/judge/unjudged.hpp"
#include "policy/judge/unlabelled.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/base/words.hpp"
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
         (request.is_core("ConfigMap") || request.is_core("Secret"));
}

// The labels that the object lacks for the rule, as " KEY=VALUE" each.
std::string missing_labels(const ObjectFilter& filter, const kube::Object& object) {
  std::string labels;
  for (const auto& wanted : filter.selector.requirements)
    if (wanted.op == kube::SelectorOperator::in && !matches({{wanted}}, object.labels()))
      labels += ' ' + wanted.key + '=' + wanted.values.front();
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

}  // namespace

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
      if (auto why = why_unjudged(review, name))
        found.push_back({.key = std::string(key),
                         .reason = *std::move(why),
                         .lacks_rule = !is_exempt(model.exempt, request)});
    }
  }
  return found;
}

NotJudged unguarded(const Policy& policy, const kube::AdmissionRequest& request,
                    const std::string& key) {
  NotJudged found{key, "no rule covers this key"};
  const Review review{{request}, policy.model()};
  for (const TextRule& rule : review.rules) {
    if (!is_one_of(without_gz(key), rule.keys)) continue;
    const auto why = why_not_selected(review, rule);
    // A tempo.yaml gets its warnings without labels, too.
    if (!why || (rule.mode == Mode::warn && rule.format == TextFormat::config)) return {};
    if (!found.labels.empty()) continue;
    found.reason = *why;
    if (needs_label(review, rule)) found.labels = missing_labels(rule.filter, request.object);
  }
  return found;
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
      if (!why_unjudged(review, without_gz(key)) && !holds_data_source(object, key))
        keys.emplace_back(key);
  return keys;
}

}  // namespace tempo_admission::policy
