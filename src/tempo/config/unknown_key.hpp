// Decides whether an unknown key in tempo.yaml may be a field of a newer Tempo release.
#pragma once

#include "tempo/config/decoded_config.hpp"
#include "tempo/findings/later_release.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

[[nodiscard]] Objection objection_to(const ConfigFault& fault, Version version);

}  // namespace tempo_admission::tempo
