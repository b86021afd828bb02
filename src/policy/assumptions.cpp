// This file answers what a policy assumes about Tempo, mostly from its rules for Tempo's files.
#include "tempo_admission/policy/assumptions.hpp"

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <algorithm>
#include <cstddef>
#include "policy/judge/files/held_files.hpp"
#include "policy/judge/files/tempo_version.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

// Each rule for tempo.yaml may name its own version of Tempo. Otherwise the images in `setup` or
// the caller's wishes in `terms` decide. The object is only planned, so it has no label to ask.
std::vector<ChosenVersion> config_versions(const Policy& policy, const Setup& setup,
                                           const Terms& terms, const kube::PlannedObject& object,
                                           std::string_view namespace_name) {
  const Model& model = policy.model();
  const VersionFacts facts{.settings = model.tempo, .setup = setup, .terms = terms};
  std::vector<ChosenVersion> choices;
  for (const std::size_t rule : rules_selecting(model, TextFormat::config, object, namespace_name))
    choices.push_back(choose_version(facts, model.texts[rule], kube::Object()));
  // An empty rule stands for none: it names no version.
  if (choices.empty()) choices.push_back(choose_version(facts, TextRule(), kube::Object()));
  return choices;
}

std::optional<bool> expands_env(const Policy& policy, const Setup& setup, const Terms& terms) {
  return expands_env(policy.model(), setup, terms);
}

bool requires_an_entry(const Policy& policy) {
  return std::ranges::any_of(policy.model().texts, [](const TextRule& rule) {
    return rule.format == TextFormat::overrides && rule.mode != Mode::off &&
           rule.names.wildcard == WildcardTenant::required;
  });
}

std::vector<std::string> keys_for(const Policy& policy, TextFormat format) {
  std::vector<std::string> keys;
  for (const TextRule& rule : policy.model().texts)
    if (rule.format == format && rule.mode != Mode::off && !rule.keys.empty())
      keys.push_back(rule.keys.front());
  return keys;
}

bool tells_namespaces_apart(const Policy& policy) {
  return std::ranges::any_of(policy.model().texts,
                             [](const TextRule& rule) { return !rule.filter.namespaces.empty(); });
}

bool exempts_namespace(const Policy& policy, std::string_view name) {
  return matches_any(policy.model().exempt.namespaces, name);
}

}  // namespace tempo_admission::policy
