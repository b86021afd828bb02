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

// Returns whether the rule checks the ConfigMaps that are labelled as Tempo's.
bool checks_tempo_files(const TextRule& rule) {
  return rule.mode != Mode::off && rule.filter.asks_for_tempo;
}

bool checks_tempo_config(const TextRule& rule) {
  return rule.format == TextFormat::config && checks_tempo_files(rule);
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

// By default, both rules have the policy's mode (`inherited.mode`). The rule for workloads is off
// unless a rule checks tempo.yaml. A resource of the operator also has tenants, so a rule for
// either file is enough for it.
void read_rollout_rules(const Section& file, const InheritedMode& inherited, Model& model) {
  const auto mode_if_any_rule = [&](const auto& predicate) {
    return std::ranges::any_of(model.texts, predicate) ? inherited.mode : Mode::off;
  };

  RolloutRule workloads =
      make_rollout_rule(workload_group, "workloads", mode_if_any_rule(checks_tempo_config));
  workloads.filter.selector.requirements = {kube::SelectorRequirement{
      .key = std::string(name_label), .op = kube::SelectorOperator::in, .values = {"tempo"}}};
  workloads.filter.asks_for_tempo = true;
  // A workload without that label still counts as Tempo's if one of the Helm charts in
  // `tempo_charts` created it. That list is copied from the rules for ConfigMaps (`model.texts`).
  for (const TextRule& rule : model.texts)
    if (checks_tempo_files(rule)) workloads.filter.tempo_charts = rule.filter.tempo_charts;
  file.read("workloadMode", workloads.mode, read_mode);

  RolloutRule operator_resources =
      make_rollout_rule(operator_group, "operator", mode_if_any_rule(checks_tempo_files));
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
