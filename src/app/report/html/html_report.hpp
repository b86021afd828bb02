// Renders the report as one self-contained HTML page, without scripts or external resources.
#pragma once

#include <string>

#include "app/command.hpp"
#include "app/report/cluster_report.hpp"

namespace tempo_admission::app {

[[nodiscard]] std::string scan_as_html(const ClusterReport& report, const ScanCommand& command);

}  // namespace tempo_admission::app
