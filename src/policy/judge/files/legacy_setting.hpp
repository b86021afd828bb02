// Tempo 3 accepts the old, flat format of overrides only with enable_legacy_overrides. These
// functions look for that setting outside the ConfigMap with the overrides.
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Returns whether the setting is on in one of two places:
// - the flags and the tempo.yaml that are known in advance, as from a repository's manifests;
// - the separate ConfigMap with tempo.yaml, if the webhook has fetched it.
//
// `config_map` is the reviewed ConfigMap, paired with the policy's rule for its overrides. Call
// config_map.choose_versions() first, to decide which version of Tempo reads the files.
[[nodiscard]] bool is_legacy_enabled_elsewhere(const ConfigMapUnderRule& config_map);

// A complaint about the flat format may be a false alarm, because the webhook cannot always see the
// setting. For such a `problem`, this returns a copy with a way out in its hint: the user can state
// the setting in the policy. For any other problem, it returns nullopt.
//
// The false alarm may come from a failure to read the ConfigMap with tempo.yaml. In that case, the
// function also makes the webhook's response mention the failure.
[[nodiscard]] std::optional<Diagnostic> with_way_out(const ConfigMapUnderRule& config_map,
                                                     const Diagnostic& problem);

}  // namespace tempo_admission::policy
