// Tempo 3 accepts the old, flat format of overrides only with enable_legacy_overrides. These
// functions look for that setting outside the ConfigMap with the overrides.
#pragma once

#include <optional>

#include "policy/judge/config_map_under_rule.hpp"
#include "tempo_admission/base/diagnostic.hpp"

namespace tempo_admission::policy {

// Returns whether `enable_legacy_overrides` is on in one of two places:
// - the flags and the tempo.yaml that are known in advance, as from a repository's manifests;
// - the separate ConfigMap with tempo.yaml, if the webhook has fetched it.
//
// `config_map` is the reviewed ConfigMap, paired with the policy's rule for its overrides. Call
// config_map.choose_versions() first, to decide which version of Tempo reads the files.
[[nodiscard]] bool is_legacy_enabled_elsewhere(const ConfigMapUnderRule& config_map);

// Helps a user whose overrides are rejected for their legacy format, although Tempo may run with
// `enable_legacy_overrides` unknown to the webhook. Returns a copy of `problem` whose hint says
// where to state that setting. If the format passes only because the request is a dry run, the
// copy's message says so. Returns nullopt in all other cases.
//
// If the ConfigMap with tempo.yaml could not be read, this function also makes the webhook's
// response mention that failure.
[[nodiscard]] std::optional<Diagnostic> with_way_out(const ConfigMapUnderRule& config_map,
                                                     const Diagnostic& problem);

}  // namespace tempo_admission::policy
