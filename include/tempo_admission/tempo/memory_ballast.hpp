// Whether the memory ballast of Tempo 2 endangers a container.
#pragma once

#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::tempo {

[[nodiscard]] bool ballast_fills_memory_limit(const TempoContainer& container);

}  // namespace tempo_admission::tempo
