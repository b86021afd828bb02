// Repeats at the end of a text report what it has denied, because a terminal shows only that end.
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
    std::string first_place;
    for (const ReportedFinding& found : result.findings) {
      if (!policy::denies(found.finding)) continue;
      if (codes.empty()) first_place = place_of(result, found);
      codes.insert(found.finding.what.code);
    }
    if (codes.empty() || ++denied_ > max_named) return;
    const std::string object = result.written == Written::object ? title_of(result) + " at " : "";
    named_.push_back(object + first_place + " [" + joined(codes) + ']');
  }

  // Takes note of a part of the report, and returns it.
  [[nodiscard]] std::string printed(std::string part) {
    lines_ += static_cast<std::size_t>(std::ranges::count(part, '\n'));
    return part;
  }

  // Writes nothing if the whole report fits on a screen. Each line begins with `label`.
  void put(TerminalText& text, std::string_view label) const {
    if (lines_ <= screen_height_lines) return;
    for (const std::string& denial : named_) text.put(label, Style::red).put(denial).end_line();
    if (denied_ > max_named)
      text.put(label, Style::red).put(std::to_string(denied_ - max_named) + " more").end_line();
  }

 private:
  static constexpr std::size_t max_named = 10;
  static constexpr std::size_t screen_height_lines = 20;  // The counts and a prompt make it 24.

  std::vector<std::string> named_;
  std::size_t denied_ = 0;
  std::size_t lines_ = 0;
};

}  // namespace tempo_admission::app
