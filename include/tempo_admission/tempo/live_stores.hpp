// Scaling the live-stores of Tempo 3 down. Sources, in 3.0.3: partition-ring.md of its manual, and
// modules/distributor/distributor.go, which writes to every active partition.
#pragma once

#include <optional>
#include <span>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

// A warning if `after` runs fewer live-stores than `before`. Those of several zones count once.
// Nothing is said where something else decides the replicas.
[[nodiscard]] std::optional<Diagnostic> check_fewer_live_stores(
    std::span<const TempoContainer> before, std::span<const TempoContainer> after);

}  // namespace tempo_admission::tempo
