// Explains a key that a version of Tempo does not know in tempo.yaml: what became of the field,
// where it belongs, or which one was meant. Knows nothing of codes or positions.
#pragma once

#include "tempo/config/decoded_config.hpp"
#include "tempo/findings/meant_field.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/tempo/version.hpp"

namespace tempo_admission::tempo {

// `fault` is an unknown field. A thorough search costs about 1e6 instructions.
[[nodiscard]] Message unknown_key_words(const ConfigFault& fault, Version version, Search search);

}  // namespace tempo_admission::tempo
