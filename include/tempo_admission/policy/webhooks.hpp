// The webhooks that a policy needs, and what a registered set of them would never send. Knows
// nothing of YAML or JSON.
#pragma once

#include <array>
#include <bitset>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

inline constexpr const char* namespace_name_label = "kubernetes.io/metadata.name";

[[nodiscard]] inline bool excludes_namespaces_by_name(
    const kube::SelectorRequirement& requirement) {
  return requirement.key == namespace_name_label &&
         requirement.op == kube::SelectorOperator::not_in;
}

// As a selector is written: "In", "NotIn", "Exists" or "DoesNotExist".
[[nodiscard]] constexpr std::string_view operator_name(kube::SelectorOperator op) {
  constexpr std::array names{"In", "NotIn", "Exists", "DoesNotExist"};
  return names.at(static_cast<std::size_t>(op));
}

// One entry of `matchConditions`.
struct MatchCondition {
  std::string name;
  std::string expression;  // CEL
};

// What decides whether the API server sends an object. A registered webhook for several resources
// is one Webhook for each.
struct Webhook {
  std::string name;
  std::string resource;                           // "services", "configmaps" or "secrets"
  std::bitset<kube::operation_count> operations;  // by kube::Operation
  kube::LabelSelector namespaces;                 // on the labels of the namespace
  kube::LabelSelector objects;
  std::vector<MatchCondition> conditions;
  bool may_fail_closed = false;  // what it sends can be refused while nobody answers
  std::string group = {};  // if not empty, it sends this group's rollout_kinds and has no resource
};

// Returns whether the webhook is for workloads, tempo-operator or Secrets. Stored configurations
// may lack these, and that must not fail an upgrade, so a missing one is only warned of.
[[nodiscard]] inline bool is_optional(const Webhook& webhook) {
  return !webhook.group.empty() || webhook.resource == "secrets";
}

// The webhooks that an API server calls.
struct RegisteredWebhooks {
  std::vector<Webhook> mutating;
  std::vector<Webhook> validating;
};

// Returns webhooks that send every request that a rule judges. A rule uses those of the presets if
// they send enough, and otherwise gets one of its own. Only what an enforcing rule selects may fail
// closed. The namespace of the webhook itself is left out if the policy was loaded with it as
// exempt. The chart's templates/_rule-webhooks.tpl does the same, and
// tests/e2e/test_derived_webhooks.py holds the two equal.
[[nodiscard]] RegisteredWebhooks webhooks_for(const Policy& policy);

// Requests that a rule judges and that no registered webhook sends.
struct Unsent {
  std::string rule;
  std::string_view section;  // of the policy file: "services"
  kube::Phase phase = kube::Phase::validate;
  std::string why;  // "no webhook is called for DELETE of configmaps"
};

// Services need both phases, ConfigMaps the validating one, which is final. Errs on the safe side:
// a match condition that webhooks_for() would not write may hide anything. An optional webhook
// that is not registered does not count.
[[nodiscard]] std::vector<Unsent> unsent_requests(const Policy& policy,
                                                  const RegisteredWebhooks& registered);

}  // namespace tempo_admission::policy
