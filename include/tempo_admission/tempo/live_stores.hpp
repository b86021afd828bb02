// Warns about scaling down the live-stores of Tempo 3. Sources, in 3.0.3: partition-ring.md of its
// manual, and modules/distributor/distributor.go, which writes to every active partition.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

// Returns the replicas of the largest workload among the selected containers. Returns nullopt if
// there is none, or if the replicas of one are unknown.
[[nodiscard]] std::optional<std::int64_t> max_replicas(
    std::span<const TempoContainer> containers,
    const std::function<bool(const TempoContainer&)>& is_selected);

// Returns a warning if `after` runs fewer live-stores than `before`. With several zones, the
// largest zone counts. Returns nullopt if a replica count is unknown.
[[nodiscard]] std::optional<Diagnostic> check_live_store_scale_down(
    std::span<const TempoContainer> before, std::span<const TempoContainer> after);

}  // namespace tempo_admission::tempo
