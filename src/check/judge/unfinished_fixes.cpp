#include "check/judge/unfinished_fixes.hpp"

#include <cstdint>

#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::check {
namespace {

ReportedFinding unfinished_fix_at(Position marker) {
  ReportedFinding found;
  found.finding.rule = "check";
  found.finding.mode = policy::Mode::warn;
  found.finding.what = diagnostic(code::manifest_unfinished_fix, {},
                                  "--fix commented out a setting here, so it no longer applies",
                                  "do what the comment says, then delete it");
  found.in_file = marker;
  return found;
}

}  // namespace

std::vector<ReportedFinding> unfinished_fixes(const LineIndex& file) {
  std::vector<ReportedFinding> found;
  for (std::uint32_t number = 1; number <= file.line_count(); ++number) {
    const auto line = file.line(number);
    const auto indent = line.find(fix_marker);
    if (indent == line.npos || indent != line.find_first_not_of(' ')) continue;
    found.push_back(unfinished_fix_at({number, static_cast<std::uint32_t>(indent) + 1}));
  }
  return found;
}

bool is_about_values(const ReportedFinding& found, const LineIndex& file) {
  return file.rest_of_line(*found.in_file).substr(fix_marker.size()).starts_with("the chart ");
}

}  // namespace tempo_admission::check
