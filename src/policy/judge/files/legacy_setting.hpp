// Tempo 3 accepts the old, flat format of overrides only with enable_legacy_overrides. These
// functions look for that setting outside the ConfigMap with the overrides.
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Returns whether the flat format is enabled by Tempo's known flags and tempo.yaml, or by the
// separate ConfigMap with tempo.yaml. `config_map` pairs a ConfigMap with a rule of the policy,
// which must be a rule for overrides. Call config_map.choose_versions() first, which decides the
// version of Tempo that reads the files.
[[nodiscard]] bool is_legacy_enabled_elsewhere(const ConfigMapUnderRule& config_map);

// The webhook may report the flat format only because it cannot see the setting in another object's
// tempo.yaml. For such a problem, this returns a copy whose hint says how to declare the setting in
// the policy. For any other problem, it returns nullopt.
//
// If the ConfigMap with tempo.yaml could not be read, adding the hint has a side effect: it sets
// `config_map.review.neighbour->was_needed_in_vain`, so that the answer also reports the failed
// read.
[[nodiscard]] std::optional<Diagnostic> with_way_out(const ConfigMapUnderRule& config_map,
                                                     const Diagnostic& problem);

}  // namespace tempo_admission::policy
