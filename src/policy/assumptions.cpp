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
#include "tempo_admission/kube/planned_object.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {

std::vector<ChosenVersion> config_versions(const Policy& policy, const Setup& setup,
                                           const Terms& terms, const kube::PlannedObject& object,
                                           std::string_view namespace_name) {
  const Model& model = policy.model();
  const VersionFacts facts{.settings = model.tempo, .setup = setup, .terms = terms};
  std::vector<ChosenVersion> choices;
  for (const std::size_t rule : rules_selecting(model, TextFormat::config, object, namespace_name))
    choices.push_back(choose_version(facts, model.texts[rule], {}));
  if (choices.empty()) choices.push_back(choose_version(facts, TextRule(), {}));
  return choices;
}

std::optional<bool> expands_env(const Policy& policy, const Setup& setup, const Terms& terms) {
  return expands_env(policy.model(), setup, terms);
}

std::vector<std::string> limited_fields(const Policy& policy, std::string_view namespace_name) {
  std::vector<std::string> paths;
  for (const TextRule& rule : policy.model().texts) {
    const auto is_here = [&](const auto& namespaces) {
      return namespace_name.empty() || namespaces.empty() ||
             matches_any(namespaces, namespace_name);
    };
    if (rule.format != TextFormat::overrides || rule.mode == Mode::off ||
        !is_here(rule.filter.namespaces))
      continue;
    for (const auto& limit : rule.limits)
      if (limit.mode != Mode::off && is_here(limit.namespaces) && !limit.path.empty())
        paths.push_back(limit.path);
  }
  return paths;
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
