// Loads the policy that --policy selects: a file, a preset, or the installed webhook's policy.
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
  PolicyChoice choice;  // for the installed policy, this includes the webhook's flags
  std::optional<WebhookState> installed = {};
};

// Whether an installed webhook is tested with a dry run.
enum class Probing : bool { off, on };

// Reads the policy's source without compiling it. Only "--policy installed" contacts the cluster,
// which is kubectl's current context unless flags select another one.
[[nodiscard]] Result<ChosenPolicy> read_chosen_policy(const PolicyChoice& choice,
                                                      client::ClusterAccess cluster = {},
                                                      Probing probing = Probing::off);

[[nodiscard]] Result<ReadyPolicy, Lines> load_chosen_policy(const PolicyChoice& choice,
                                                            client::ClusterAccess cluster = {});

// Returns the webhook's mode, which caps the mode of every rule. It comes from the installed
// webhook or from the chart's values. Returns nullopt if neither sets it.
[[nodiscard]] std::optional<policy::Mode> webhook_mode(const ChosenPolicy& chosen_policy,
                                                       const ReadyPolicy& ready);

// Returns `ready.policy` with every rule's mode capped at the webhook's mode.
[[nodiscard]] policy::Policy as_in_webhook(const ChosenPolicy& chosen_policy,
                                           const ReadyPolicy& ready);

// Prints a notice if the webhook has a namespaceSelector or objectSelector outside the policy,
// which can keep objects from being checked.
void print_narrowing_selectors(const ChosenPolicy& chosen_policy, const ReadyPolicy& ready);

}  // namespace tempo_admission::app
