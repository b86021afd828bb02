// Explains what the strict reader found wrong in a tempo.yaml. Knows nothing of how files are read.
#pragma once

#include <vector>

#include "tempo/config/decoded_config.hpp"
#include "tempo/findings/meant_field.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {

void report_faults(const std::vector<ConfigFault>& faults, const ConfigSettings& settings,
                   Report& report);

// Returns false if the unknown key is an evident mistake, whichever release reads it.
[[nodiscard]] bool may_be_new_field(const ConfigFault& fault, Version version);

// What became of an unknown field, where it belongs, or which one was meant. A thorough search
// costs about 1e6 instructions.
[[nodiscard]] Message unknown_key_words(const ConfigFault& fault, const ConfigSettings& settings,
                                        Search search);

}  // namespace tempo_admission::tempo
