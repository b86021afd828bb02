// Compares the `envFrom` lists of Tempo's containers before and after a change.
#pragma once

#include <span>
#include <vector>
#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::policy {

// Returns the unread sources of all containers in their order, each source once.
[[nodiscard]] std::vector<EnvSource> env_sources_of(std::span<const TempoContainer> containers);

// Returns whether the change adds or renames a Secret, and keeps all other sources in their order.
[[nodiscard]] bool only_adds_or_renames_secrets(const std::vector<EnvSource>& before,
                                                const std::vector<EnvSource>& after);

}  // namespace tempo_admission::policy
