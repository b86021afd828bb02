// Repeats the denials at the end of a long text report, because a terminal shows only the end.
#pragma once

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/report/report.hpp"
#include "app/terminal_text.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {

class DenialRecap {
 public:
  void add(const CheckResult& result) {
    std::set<std::string> codes;
    std::string first_location;
    for (const ReportedFinding& reported : result.findings) {
      if (!policy::denies(reported.finding)) continue;
      if (codes.empty()) first_location = place_of(result, reported);
      codes.insert(reported.finding.what.code);
    }
    if (codes.empty() || ++denial_count_ > max_listed) return;
    const std::string object = result.written == Written::object ? title_of(result) + " at " : "";
    listed_denials_.push_back(object + first_location + " [" + joined(codes) + ']');
  }

  // Counts the lines of a part of the report, and returns the part unchanged.
  [[nodiscard]] std::string printed(std::string part) {
    printed_lines_ += static_cast<std::size_t>(std::ranges::count(part, '\n'));
    return part;
  }

  // Writes one line for each denial, starting with `label`. Writes nothing if the whole report fits
  // on one screen.
  void put(TerminalText& text, std::string_view label) const {
    if (printed_lines_ <= screen_height_lines) return;
    for (const std::string& denial : listed_denials_)
      text.put(label, Style::red).put(denial).end_line();
    if (denial_count_ > max_listed)
      text.put(label, Style::red)
          .put(std::to_string(denial_count_ - max_listed) + " more")
          .end_line();
  }

 private:
  static constexpr std::size_t max_listed = 10;
  static constexpr std::size_t screen_height_lines = 20;  // 24, minus the summary and the prompt

  std::vector<std::string> listed_denials_;
  std::size_t denial_count_ = 0;
  std::size_t printed_lines_ = 0;
};

}  // namespace tempo_admission::app
