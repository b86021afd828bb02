// The section of a scan's report that lists the stored Services with pending annotations, and
// explains how to get them annotated.
#pragma once

#include <string>

#include "app/command.hpp"
#include "app/report/cluster_report.hpp"

namespace tempo_admission::app {

// Both return "" if no annotation is pending.
[[nodiscard]] std::string unannotated_services_as_text(const ClusterReport& report,
                                                       const ScanCommand& command);
[[nodiscard]] std::string unannotated_services_as_markdown(const ClusterReport& report,
                                                           const ScanCommand& command);

}  // namespace tempo_admission::app
