// Asks the policy about the update that the webhook would get for a changed file.
#pragma once

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

// Null if no ConfigMap holds such a text or stands for it, or if `one` is null.
[[nodiscard]] const TextSource* find_config_map_source(const ResolvedInstallation* one,
                                                       policy::TextFormat format);

// The decision is empty if the file does not change, or is not known. Without `after`, the
// ConfigMap is deleted.
[[nodiscard]] policy::Decision decide_update(const policy::Policy& policy,
                                             const CheckOptions& options,
                                             const ResolvedInstallation& before,
                                             const ResolvedInstallation* after,
                                             policy::TextFormat format);

}  // namespace tempo_admission::check
