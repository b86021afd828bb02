// Tempo 3 accepts the old, flat format of overrides only with enable_legacy_overrides. These
// functions look for that setting outside the ConfigMap with the overrides.
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Returns whether that format is enabled by Tempo's known flags and tempo.yaml, or by the separate
// ConfigMap with tempo.yaml. The rule must be about overrides, and its versions must be chosen.
[[nodiscard]] bool is_legacy_enabled_elsewhere(const ConfigMapUnderRule& config_map);

// Returns the problem with a hint on how to allow the flat format, or nullopt unless a tempo.yaml
// in another object could solve it. If that object could not be read, it is marked as missed.
[[nodiscard]] std::optional<Diagnostic> with_way_out(const ConfigMapUnderRule& config_map,
                                                     const Diagnostic& problem);

}  // namespace tempo_admission::policy
