#include "tempo_admission/policy/rollouts.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <memory>
#include <optional>
#include <string_view>
#include <utility>

#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/names.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the rule selects the new or the stored object. The stored object counts because
// an update could otherwise escape the rule by removing a label.
bool selects_new_or_old_object(const RolloutRule& rule, const kube::AdmissionRequest& request) {
  return rule.mode != Mode::off && rule.group == request.kind.group &&
         covers(rule.filter, request.operation) &&
         (selects(rule.filter, request.object, request) ||
          (request.old_object.present() && selects(rule.filter, request.old_object, request)));
}

// Messages quote the name of a release, so a malformed name is dropped.
std::string_view valid_name_or_empty(std::string_view name) {
  const bool is_valid = kube::check_label_value(name).has_value() || kube::is_dns_subdomain(name);
  return is_valid ? name : "";
}

}  // namespace

std::string_view release_name_of(const kube::AdmissionRequest& request) {
  const auto label = request.object.labels().find(instance_label);
  const bool is_in_core_group = request.kind.group.empty();
  if (is_in_core_group) return valid_name_or_empty(label.value_or(""));
  if (request.kind.group == workload_group)
    return valid_name_or_empty(label.value_or(request.name));
  return valid_name_or_empty(request.name);
}

bool is_config_map_of_tenants_chart(const kube::Object& object) {
  return object.annotations().contains("tempo-admission.io/limits");
}

bool webhook_checks_mounted_config_maps(const Model& model, const Question& question) {
  return question.fetched.may_read_config_maps &&
         std::ranges::any_of(model.rollouts, [](const auto& rule) {
           return rule.group == workload_group && rule.mode >= Mode::warn;
         });
}

const RolloutKind* rollout_kind_of(const kube::AdmissionRequest& request) {
  if (request.kind.group.empty()) return nullptr;
  const auto* const match = std::ranges::find_if(rollout_kinds, [&](const RolloutKind& row) {
    return row.group == request.kind.group && row.kind == request.kind.kind;
  });
  return match == rollout_kinds.end() ? nullptr : match;
}

std::optional<RuleHit> find_rollout_rule(const Policy& policy, const Question& question) {
  const Model& model = policy.model();
  const kube::AdmissionRequest& request = question.request;
  if (question.phase != kube::Phase::validate || !request.sub_resource.empty() ||
      !request.object.present() || rollout_kind_of(request) == nullptr ||
      is_exempt(model.exempt, request))
    return std::nullopt;
  // Rules are numbered in this order: those for Services, for files, and for rollouts.
  std::size_t index = model.services.size() + model.texts.size();
  for (const RolloutRule& rule : model.rollouts) {
    if (selects_new_or_old_object(rule, request)) return RuleHit{.rule = index, .mode = rule.mode};
    ++index;
  }
  return std::nullopt;
}

// A rule tolerates errors that the stored object already has, unless it sets `ratchet: false`. Only
// the rules for files, in `texts`, have that key.
bool rule_tolerates_preexisting_errors(const Policy& policy, const Finding& finding) {
  const auto& rules = policy.model().texts;
  const auto rule = std::ranges::find(rules, finding.rule, &TextRule::name);
  return rule == rules.end() || has_ratchet_in(finding.mode, *rule);
}

Mode workload_mode(const Policy& policy, std::string_view namespace_name) {
  const auto& rules = in_namespace(policy, namespace_name).model().rollouts;
  const auto rule = std::ranges::find(rules, workload_group, &RolloutRule::group);
  return rule == rules.end() ? Mode::off : rule->mode;
}

bool has_limits_on_tempo_settings(const Policy& policy) {
  const Model& model = policy.model();
  return !model.retention.empty() || std::ranges::any_of(model.texts, [](const TextRule& rule) {
    return !rule.limits.empty();
  });
}

bool checks_secrets(const Policy& policy) {
  return std::ranges::any_of(policy.model().texts, [](const TextRule& rule) {
    return rule.wants_secrets && rule.mode != Mode::off;
  });
}

Budget budget_of(const Policy& policy) {
  const auto& max_yaml_sizes = policy.model().text_limits;
  return {.limits = max_yaml_sizes, .steps = policy.model().text_steps};
}

Policy with_step_budget(const Policy& policy, std::uint64_t steps) {
  auto model = std::make_shared<Model>(policy.model());
  model->text_steps = steps;
  return Policy(std::move(model));
}

}  // namespace tempo_admission::policy
