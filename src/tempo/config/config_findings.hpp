// Explains what the strict reader found wrong in a tempo.yaml. Knows nothing of how files are read.
#pragma once

#include <vector>

#include "tempo/config/decoded_config.hpp"
#include "tempo/findings/report.hpp"
#include "tempo_admission/base/finding_info.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::tempo {

namespace code {
extern const FindingInfo config_newer_field;
}  // namespace code

void report_faults(const std::vector<ConfigFault>& faults, const ConfigSettings& settings,
                   Report& report);

[[nodiscard]] FindingList config_fault_findings();

[[nodiscard]] FindingList config_file_findings();

}  // namespace tempo_admission::tempo
