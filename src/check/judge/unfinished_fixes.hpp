// The comments that `check --fix` leaves where people have to decide. Knows nothing of YAML.
#pragma once

#include <span>
#include <string_view>

#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::check {

inline constexpr std::string_view fix_marker = "# tempo-admission: ";

// A warning for each line that starts with the marker, with its place in the file.
[[nodiscard]] std::vector<ReportedFinding> unfinished_fixes(const LineIndex& file);

// Whether such a warning is for a comment about the values of a chart, and not a file of Tempo.
[[nodiscard]] bool is_about_values(const ReportedFinding& found, const LineIndex& file);

}  // namespace tempo_admission::check
