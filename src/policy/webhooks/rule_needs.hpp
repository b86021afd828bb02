// What each rule needs to be sent to judge every object that it selects, and which webhook sends
// that. Ports, types, users and versions of charts are left to the engine.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/text_kinds.hpp"
#include "policy/model/model.hpp"
#include "policy/webhooks/key_condition.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {

inline constexpr const char* namespace_name_label = "kubernetes.io/metadata.name";

// The names of the presets' webhooks, in the order in which they are written.
[[nodiscard]] std::vector<std::string> webhook_names();

struct RuleNeeds {
  std::string rule;
  std::string_view section;           // of the policy file
  const WebhookForm* form = nullptr;  // never null
  Globs namespace_globs;              // of the rule; empty: every namespace
  DataKeys keys;                      // empty for Services
  Webhook exact;                      // would send this and as little else as possible
  Webhook sent_by;                    // `exact` under a name of its own, or one of the presets'
};

// Of every rule for Services or files that judges anything, in policy order: one for each webhook
// that sends to it.
[[nodiscard]] std::vector<RuleNeeds> needs_of(const Model& model);

// For workloads and for the resources of tempo-operator. They only validate.
[[nodiscard]] std::vector<Webhook> webhooks_for_rollouts(const Model& model);

// Every namespace but those that are exempt by name.
[[nodiscard]] kube::LabelSelector judged_namespaces(const Model& model);

}  // namespace tempo_admission::policy
