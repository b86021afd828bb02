// Finds the policy that a command's --policy names: a file, a preset, or the installed webhook's.
#pragma once

#include <optional>
#include "app/command.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

struct ChosenPolicy {
  PolicyText text;
  PolicyChoice choice;  // with what the installed webhook's flags say, if the policy is its own
  std::optional<WebhookState> installed = {};
};

// Whether an installed webhook is tested with a dry run.
enum class Probing : bool { off, on };

// Only "installed" asks the cluster. Without flags for one, that is kubectl's current context.
[[nodiscard]] Result<ChosenPolicy> read_chosen_policy(const PolicyChoice& choice,
                                                      client::ClusterAccess cluster = {},
                                                      Probing probing = Probing::off);

[[nodiscard]] Result<ReadyPolicy, Lines> load_chosen_policy(const PolicyChoice& choice,
                                                            client::ClusterAccess cluster = {});

// The mode that caps the policy in the webhook: that of the installed one, or of the chart's
// values. nullopt if neither says it.
[[nodiscard]] std::optional<policy::Mode> webhook_mode(const ChosenPolicy& chosen,
                                                       const ReadyPolicy& ready);

// The policy under that mode. `ready` is the same without it.
[[nodiscard]] policy::Policy as_in_webhook(const ChosenPolicy& chosen, const ReadyPolicy& ready);

// Prints a line if a selector outside the policy keeps objects from the webhook.
void print_narrowing_selectors(const ChosenPolicy& chosen, const ReadyPolicy& ready);

}  // namespace tempo_admission::app
