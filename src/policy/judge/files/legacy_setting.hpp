// Whether Tempo 3 is told to accept flat tenants, where that is not said in their own ConfigMap.
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// By the flags or the tempo.yaml of the setup, or by the neighbour. For a rule about overrides
// whose versions are chosen.
[[nodiscard]] bool is_legacy_enabled_elsewhere(const ConfigMapUnderRule& config_map);

// The finding with a hint that names the way out; nullopt unless a tempo.yaml in another object
// could lift it. A neighbour that could not be read then counts as missed.
[[nodiscard]] std::optional<Diagnostic> with_way_out(const ConfigMapUnderRule& config_map,
                                                     const Diagnostic& what);

}  // namespace tempo_admission::policy
