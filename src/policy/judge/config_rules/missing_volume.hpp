// Finds a Tempo that is asked to keep traces for days, but loses them all with its next pod.
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/config_map_text.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Returns a warning if nothing is mounted at the local backend's path, and a retention of more than
// 24 hours is set. `config` is the new tempo.yaml. An emptyDir shows that the loss is intended.
[[nodiscard]] std::optional<Diagnostic> check_for_missing_volume(
    const ConfigMapUnderRule& config_map, const ConfigMapText& config);

}  // namespace tempo_admission::policy
