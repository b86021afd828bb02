// Renders the report as one self-contained HTML page, without scripts or external resources.
#pragma once

#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/report/cluster_report.hpp"

namespace tempo_admission::app {

[[nodiscard]] std::string scan_as_html(const ClusterReport& report, const ScanCommand& command);

// Inserts each note as a paragraph below the title of a complete page.
[[nodiscard]] std::string add_notes_to_header(std::string page,
                                              const std::vector<std::string>& notes);

}  // namespace tempo_admission::app
