// The report as one page to hand over, which loads nothing and has no script.
#pragma once

#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/report/cluster_report.hpp"

namespace tempo_admission::app {

[[nodiscard]] std::string scan_as_html(const ClusterReport& report, const ScanCommand& command);

// Adds lines below the title of a whole page.
[[nodiscard]] std::string add_notes_to_header(std::string page,
                                              const std::vector<std::string>& notes);

}  // namespace tempo_admission::app
