// The members that the JSON report of `scan` adds to the JSON report of `check`. docs/cli.md lists
// them.
#pragma once

#include <nlohmann/json_fwd.hpp>

#include "app/report/cluster_report.hpp"

namespace tempo_admission::app {

[[nodiscard]] nlohmann::ordered_json scan_only_json_members(const ClusterReport& report);

}  // namespace tempo_admission::app
