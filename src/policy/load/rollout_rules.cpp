#include "policy/load/rollout_rules.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <utility>

#include "policy/load/rule_readers.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/policy_reader.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the rule checks tempo.yaml in the ConfigMaps that are labelled as Tempo's.
bool checks_tempo_config(const TextRule& rule) {
  return rule.format == TextFormat::config && rule.mode != Mode::off && rule.filter.asks_for_tempo;
}

// Returns a rule that checks the creations and updates of objects in this API group.
RolloutRule make_rollout_rule(std::string_view group, std::string name, Mode mode) {
  RolloutRule rule;
  rule.name = std::move(name);
  rule.mode = mode;
  rule.group = group;
  for (const auto operation : {kube::Operation::create, kube::Operation::update})
    rule.filter.operations.set(static_cast<std::size_t>(operation));
  return rule;
}

}  // namespace

// By default, the rule for workloads has the policy's mode (`inherited.mode`), and the rule for the
// operator at most warns. If no rule checks tempo.yaml, both default to off.
void read_rollout_rules(const Section& file, const InheritedMode& inherited, Model& model) {
  const Mode default_mode =
      std::ranges::any_of(model.texts, checks_tempo_config) ? inherited.mode : Mode::off;

  RolloutRule workloads = make_rollout_rule(workload_group, "workloads", default_mode);
  workloads.filter.selector.requirements = {kube::SelectorRequirement{
      .key = std::string(name_label), .op = kube::SelectorOperator::in, .values = {"tempo"}}};
  workloads.filter.asks_for_tempo = true;
  // A workload without that label still counts as Tempo's if one of the Helm charts in
  // `tempo_charts` created it. That list is copied from the rules for ConfigMaps (`model.texts`).
  for (const TextRule& rule : model.texts)
    if (rule.mode != Mode::off && rule.filter.asks_for_tempo)
      workloads.filter.tempo_charts = rule.filter.tempo_charts;
  file.read("workloadMode", workloads.mode, read_mode);

  RolloutRule operator_resources =
      make_rollout_rule(operator_group, "operator", under_ceiling(default_mode, Mode::warn));
  file.read("operatorMode", operator_resources.mode, read_mode);

  for (RolloutRule* rule : {&workloads, &operator_resources}) {
    // No rule of the policy may be stricter than `inherited.ceiling`.
    rule->mode = under_ceiling(rule->mode, inherited.ceiling);
    if (rule->mode == Mode::off) continue;
    model.rule_names.push_back({.name = rule->name, .mode = rule->mode, .section = "rollouts"});
    model.rollouts.push_back(std::move(*rule));
  }
}

}  // namespace tempo_admission::policy
