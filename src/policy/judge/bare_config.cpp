#include "tempo_admission/policy/bare_config.hpp"

#include "policy/judge/tempo_version.hpp"

namespace tempo_admission::policy {

std::vector<ChosenVersion> config_versions(const Policy& policy,
                                           std::optional<std::string_view> label) {
  const Model& model = policy.model();
  std::vector<ChosenVersion> choices;
  for (const TextRule& rule : model.texts)
    if (rule.format == TextFormat::config && rule.mode != Mode::off)
      choices.push_back(choose_version(model.tempo, rule, label));
  if (choices.empty()) choices.push_back(choose_version(model.tempo, TextRule(), label));
  return choices;
}

bool expands_env(const Policy& policy) {
  return policy.model().tempo.expand_env.value_or(false);
}

const Suppression* weigh(const Policy& policy, Diagnostic& finding, std::chrono::sys_seconds now) {
  const Model& model = policy.model();
  finding.severity = severity_of(model, finding);
  if (finding.stops_tempo()) return nullptr;
  return find_suppression(model.suppressions, finding.code, {}, now);
}

}  // namespace tempo_admission::policy
