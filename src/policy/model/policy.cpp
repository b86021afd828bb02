#include "tempo_admission/policy/policy.hpp"

#include <algorithm>
#include <array>
#include <memory>
#include <utility>

#include "policy/model/model.hpp"
#include "tempo_admission/policy/in_force.hpp"
#include "tempo_admission/policy/tempo_flags.hpp"

namespace tempo_admission::policy {

const std::vector<Policy::RuleName>& Policy::rules() const {
  return model_->rule_names;
}

std::string_view to_string(Mode mode) {
  static constexpr std::array<std::string_view, 4> names = {"off", "audit", "warn", "enforce"};
  return names[static_cast<std::size_t>(mode)];
}

InForce in_force(const Policy& policy) {
  InForce found;
  const auto add_charts = [&](const auto& rule) {
    if (rule.mode == Mode::off) return;
    for (const auto& range : rule.filter.tempo_charts) found.charts.insert(range.chart);
  };
  std::ranges::for_each(policy.model().services, add_charts);
  std::ranges::for_each(policy.model().texts, add_charts);
  for (const TextRule& rule : policy.model().texts) {
    if (rule.mode == Mode::off) continue;
    for (const Limit& limit : rule.limits)
      found.limits.push_back(rule.name + ": " + limit.path +
                             (limit.min ? " min " + limit.min->text : "") +
                             (limit.max ? " max " + limit.max->text : ""));
  }
  return found;
}

const std::string& Policy::kubectl() const {
  return model_->kubectl;
}

Policy Policy::with_kubectl(std::string command) const {
  Model model = *model_;
  model.kubectl = std::move(command);
  return Policy(std::make_shared<const Model>(std::move(model)));
}

Policy with_flags(const Policy& policy, const TempoFlags& flags) {
  Model model = policy.model();
  if (flags.expand_env) model.tempo.expand_env = flags.expand_env;
  if (!model.tempo.expand_env) model.tempo.expand_env = flags.likely_expand_env;
  if (flags.version) model.tempo.from_flag = flags.version;
  model.tempo.targets = flags.targets;
  model.tempo.containers = flags.containers;
  model.tempo.upgraded_from = flags.upgraded_from;
  model.tempo.max_findings = flags.max_findings;
  model.tempo.config = flags.config;
  model.tempo.keeps_defaults = flags.keeps_defaults;
  if (flags.max_findings > 0) {
    // Describing thousands of findings takes more than the budget of a review.
    model.text_steps = std::max(model.text_steps, yaml::ample_steps(model.text_limits.max_bytes));
    for (TextRule& rule : model.texts) rule.declared.max_diagnostics = flags.max_findings;
  }
  const auto widen = [&](ObjectFilter& filter) {
    if (flags.is_stored && covers(filter, kube::Operation::update))
      filter.operations.set(static_cast<std::size_t>(kube::Operation::create));
  };
  for (ServiceRule& rule : model.services) widen(rule.filter);
  for (TextRule& rule : model.texts) {
    widen(rule.filter);
    const auto mounted = flags.mounted.find(rule.format);
    if (mounted == flags.mounted.end()) continue;
    rule.filter.selector = {};
    rule.keys = {mounted->second};
  }
  if (const auto version = tempo::parse_version(flags.image_tag)) model.tempo.from_image = *version;
  model.tempo.image_tag = flags.image_tag;
  return Policy(std::make_shared<const Model>(std::move(model)));
}

}  // namespace tempo_admission::policy
