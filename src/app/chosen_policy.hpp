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

// Whether to test that the installed webhook answers, by sending a dry-run request.
enum class Probing : bool { off, on };

// Reads the policy's text without compiling it. Only `--policy installed` contacts a cluster: the
// one that `cluster` specifies, or by default that of kubectl's current context.
[[nodiscard]] Result<ChosenPolicy> read_chosen_policy(const PolicyChoice& choice,
                                                      client::ClusterAccess cluster = {},
                                                      Probing probing = Probing::off);

[[nodiscard]] Result<ReadyPolicy, Lines> load_chosen_policy(const PolicyChoice& choice,
                                                            client::ClusterAccess cluster = {});

// Returns the webhook's --mode, which is the strictest mode that any rule may have. The mode comes
// from the installed webhook or from the chart's values. Returns nullopt if neither sets it.
[[nodiscard]] std::optional<policy::Mode> webhook_mode(const ChosenPolicy& chosen_policy,
                                                       const ReadyPolicy& ready);

// Returns the policy as the webhook applies it: a rule whose mode is stricter than the webhook's
// --mode is lowered to that mode.
[[nodiscard]] policy::Policy as_in_webhook(const ChosenPolicy& chosen_policy,
                                           const ReadyPolicy& ready);

// Prints a notice if the webhook is registered with a namespaceSelector or objectSelector. Objects
// that do not match such a selector pass unchecked, even if the policy selects them.
void print_narrowing_selectors(const ChosenPolicy& chosen_policy, const ReadyPolicy& ready);

}  // namespace tempo_admission::app
