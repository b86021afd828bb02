// Finds the policy that a command's --policy names: a file, a preset, or the installed webhook's.
#pragma once

#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/client/api_server.hpp"

namespace tempo_admission::app {

struct ChosenPolicy {
  PolicyText text;
  PolicyChoice choice;  // with what the installed webhook's flags say, if the policy is its own
};

// Only "installed" asks the cluster. Without flags for one, that is kubectl's current context.
[[nodiscard]] Result<ChosenPolicy> read_chosen_policy(const PolicyChoice& choice,
                                                      client::ClusterAccess cluster = {});

[[nodiscard]] Result<ReadyPolicy, Lines> load_chosen_policy(const PolicyChoice& choice,
                                                            client::ClusterAccess cluster = {});

}  // namespace tempo_admission::app
