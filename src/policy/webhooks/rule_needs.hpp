// What each rule needs to be sent to judge every object that it selects, and which webhook sends
// that.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/model.hpp"
#include "policy/webhooks/selection.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {

inline constexpr const char* unlabelled_webhook = "unlabelled.tempo-admission.io";

// The names of the presets' webhooks, in the order in which they are written.
[[nodiscard]] std::vector<std::string> webhook_names();

struct RuleNeeds {
  std::string rule;
  std::string_view section;  // of the policy file
  Selection selection;
  Webhook exact;    // would send this and as little else as possible
  Webhook sent_by;  // `exact`, one that it shares with similar rules, or one of the presets'
};

// Of every rule for Services or files that judges anything, in policy order: one for each webhook
// that sends to it.
[[nodiscard]] std::vector<RuleNeeds> needs_of(const Model& model);

// Whether the webhook's match conditions are known to let through all that the rule selects.
[[nodiscard]] bool conditions_send_all(const Webhook& webhook, const RuleNeeds& needs);

// For workloads and for the resources of tempo-operator. They only validate.
[[nodiscard]] std::vector<Webhook> webhooks_for_rollouts(const Model& model);

// For the Secrets of Helm's releases, unless the policy checks none. It only validates, and never
// fails closed.
[[nodiscard]] std::optional<Webhook> webhook_for_releases(const Policy& policy);

}  // namespace tempo_admission::policy
