// Most of a policy's assumptions about Tempo come from `Model::texts`, the policy's rules for files
// such as tempo.yaml and the per-tenant overrides.
#include "tempo_admission/policy/assumptions.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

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

// A version can come from the command line (`terms`), from the policy, or from Tempo's image
// (`setup`). `config_map` is only used to select the rules.
std::vector<ChosenVersion> choose_config_versions(const Policy& policy, const Setup& setup,
                                                  const Terms& terms,
                                                  const kube::PlannedObject& config_map,
                                                  std::string_view namespace_name) {
  const Model& model = policy.model();
  const VersionFacts facts{.settings = model.tempo, .setup = setup, .terms = terms};
  // choose_version() can also read the version label of an existing ConfigMap, but there is none.
  const kube::Object no_object = kube::Object();
  std::vector<ChosenVersion> choices;
  for (const std::size_t rule_index :
       find_rules_for_planned_object(model, TextFormat::config, config_map, namespace_name))
    choices.push_back(choose_version(facts, model.texts[rule_index], no_object));
  // If no rule applies, an empty rule leaves the choice to the other sources.
  if (choices.empty()) choices.push_back(choose_version(facts, TextRule(), no_object));
  return choices;
}

std::optional<bool> expands_env(const Policy& policy, const Setup& setup, const Terms& terms) {
  return expands_env(policy.model(), setup, terms);
}

bool requires_wildcard_tenant(const Policy& policy) {
  return std::ranges::any_of(policy.model().texts, [](const TextRule& rule) {
    return rule.format == TextFormat::overrides && rule.mode != Mode::off &&
           rule.names.wildcard == WildcardTenant::required;
  });
}

std::vector<std::string> list_expected_config_map_keys(const Policy& policy, TextFormat format) {
  std::vector<std::string> keys;
  for (const TextRule& rule : policy.model().texts)
    if (rule.format == format && rule.mode != Mode::off && !rule.keys.empty())
      keys.push_back(rule.keys.front());
  return keys;
}

std::vector<std::string> list_expected_keys_in_config_map(const Policy& policy, TextFormat format,
                                                          const kube::Object& config_map) {
  const auto is_present = [&](const std::string& key) { return config_map.data().contains(key); };
  std::vector<std::string> keys;
  for (const TextRule& rule : policy.model().texts) {
    if (rule.format != format || rule.mode == Mode::off) continue;
    if (const auto key = std::ranges::find_if(rule.keys, is_present); key != rule.keys.end())
      keys.push_back(*key);
  }
  return keys;
}

bool exempts_namespace(const Policy& policy, std::string_view name) {
  return matches_any(policy.model().exempt.namespaces, name);
}

}  // namespace tempo_admission::policy
