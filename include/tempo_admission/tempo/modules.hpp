// Tempo's modules, and which of them a target starts.
#pragma once

#include <cstdint>
#include <string_view>
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// A set of modules, as a bit mask.
using Modules = std::uint16_t;

namespace module {
inline constexpr Modules server = 1;
inline constexpr Modules overrides = 1U << 1U;
inline constexpr Modules store = 1U << 2U;
inline constexpr Modules distributor = 1U << 3U;
inline constexpr Modules ingester = 1U << 4U;
inline constexpr Modules querier = 1U << 5U;
inline constexpr Modules query_frontend = 1U << 6U;
inline constexpr Modules compactor = 1U << 7U;
inline constexpr Modules metrics_generator = 1U << 8U;
inline constexpr Modules live_store = 1U << 9U;
inline constexpr Modules backend_scheduler = 1U << 10U;
inline constexpr Modules backend_worker = 1U << 11U;
inline constexpr Modules block_builder = 1U << 12U;
}  // namespace module

// Returns the modules that Tempo starts for the -target `name`. Modules are returned even if
// `version` has removed the target, so that a user who plans an upgrade also sees the other startup
// errors. If the single binary replaced the target, its modules are returned.
[[nodiscard]] Modules modules_of(std::string_view name, Version version);

}  // namespace tempo_admission::tempo
