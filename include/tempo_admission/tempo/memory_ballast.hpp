// Detects a Tempo 2 memory ballast that is at least as large as the container's memory limit.
#pragma once

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

[[nodiscard]] bool ballast_fills_memory_limit(const TempoContainer& container);

}  // namespace tempo_admission::tempo
