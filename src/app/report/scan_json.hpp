// The members that the JSON report of `scan` adds to the JSON report of `check`. docs/scan.md lists
// them.
#pragma once

#include <string>

#include "app/report/cluster_report.hpp"

namespace tempo_admission::app {

// Returns a JSON fragment that starts with a comma. Insert it before the report's closing brace.
[[nodiscard]] std::string format_scan_only_json_fields(const ClusterReport& report);

}  // namespace tempo_admission::app
