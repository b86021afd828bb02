// Applies the policy to the ConfigMap update that the webhook would receive for a changed file.
#pragma once

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

// Returns the source of the installation's file of type `format`, provided that a ConfigMap holds
// the file. A placeholder ConfigMap counts too. Returns null otherwise, or if `resolved` is null.
[[nodiscard]] const TextSource* find_config_map_source(const ResolvedInstallation* resolved,
                                                       policy::TextFormat format);

// Returns how the webhook would decide on the update of the installation's file of type `format`. A
// null `after` means that the ConfigMap is deleted. The decision is empty if the file is unchanged
// or unknown.
[[nodiscard]] policy::Decision decide_update(const policy::Policy& policy,
                                             const CheckOptions& options,
                                             const ResolvedInstallation& before,
                                             const ResolvedInstallation* after,
                                             policy::TextFormat format);

}  // namespace tempo_admission::check
