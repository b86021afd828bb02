// The members that the JSON report of a scan has beyond that of `check`. docs/scan.md lists them.
#pragma once

#include <string>

#include "app/report/cluster_report.hpp"

namespace tempo_admission::app {

// The text begins with a comma, and belongs before the report's last brace.
[[nodiscard]] std::string scan_members_as_json(const ClusterReport& report);

}  // namespace tempo_admission::app
