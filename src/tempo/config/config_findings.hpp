// Explains what the strict reader found wrong in a tempo.yaml. Knows nothing of how files are read.
#pragma once

#include <vector>

#include "tempo/config/decoded_config.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {

void report_faults(const std::vector<ConfigFault>& faults, const ConfigSettings& settings,
                   Report& report);

}  // namespace tempo_admission::tempo
