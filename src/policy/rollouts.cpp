// This file finds the policy's rule for a rollout, which is the write of a workload or of a
// resource of tempo-operator, and answers what its review needs to know of the policy.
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
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"

namespace tempo_admission::policy {
namespace {

// Returns whether the rule selects the new or the stored object. The stored one counts, because an
// update could otherwise escape the rule by removing a label.
bool is_under(const RolloutRule& rule, const kube::AdmissionRequest& request) {
  return rule.mode != Mode::off && rule.group == request.kind.group &&
         covers(rule.filter, request.operation) &&
         (selects(rule.filter, request.object, request) ||
          (request.old_object.present() && selects(rule.filter, request.old_object, request)));
}

}  // namespace

std::string_view release_of(const kube::AdmissionRequest& request) {
  const auto label = request.object.labels().find(instance_label);
  // Core objects such as ConfigMaps, and labelled workloads, name their release in the label. Any
  // other object goes by its own name.
  const bool is_by_label =
      request.kind.group.empty() || (label && request.kind.group == workload_group);
  const std::string_view name = is_by_label ? label.value_or("") : request.name;
  return kube::check_label_value(name) || kube::is_dns_subdomain(name) ? name : "";
}

bool reviews_mounted_files(const Model& model, const Question& question) {
  return question.fetched.is_allowed && std::ranges::any_of(model.rollouts, [](const auto& rule) {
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

std::optional<RuleHit> rollout_rule_for(const Policy& policy, const Question& question) {
  const Model& model = policy.model();
  const kube::AdmissionRequest& request = question.request;
  if (question.phase != kube::Phase::validate || !request.sub_resource.empty() ||
      !request.object.present() || rollout_kind_of(request) == nullptr ||
      is_exempt(model.exempt, request))
    return std::nullopt;
  // Rules are numbered in this order: those for Services, for files, and for rollouts.
  std::size_t index = model.services.size() + model.texts.size();
  for (const RolloutRule& rule : model.rollouts) {
    if (is_under(rule, request)) return RuleHit{.rule = index, .mode = rule.mode};
    ++index;
  }
  return std::nullopt;
}

// A rule with a ratchet tolerates an error that the stored object has too.
bool has_ratchet_for(const Policy& policy, const Finding& finding) {
  const auto& rules = policy.model().texts;
  const auto rule = std::ranges::find(rules, finding.rule, &TextRule::name);
  return rule == rules.end() || has_ratchet_in(finding.mode, *rule);
}

bool has_strict_updates(const Policy& policy) {
  return policy.model().has_strict_updates;
}

bool has_limits(const Policy& policy) {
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
  return {.limits = policy.model().text_limits, .steps = policy.model().text_steps};
}

Policy with_steps(const Policy& policy, std::uint64_t steps) {
  auto model = std::make_shared<Model>(policy.model());
  model->text_steps = steps;
  return Policy(std::move(model));
}

}  // namespace tempo_admission::policy
