// Condenses findings for human-readable reports. Machine-readable reports and all counts still
// include every finding.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/report/report.hpp"

namespace tempo_admission::app {

// Merges findings that have the same cause. If only Tempo 2 loads a file, the warnings about fields
// that other versions reject become one. In a cluster scan, so does a mistake that several tenants
// share. In a repository, each tenant keeps its finding, because each has a line to edit.
void merge_causes(CheckResult& result, Listed listing);

// Collects minor findings, so that they can be summarized in one line.
class MinorNote {
 public:
  void add(const ReportedFinding& reported);
  // Removes the minor findings from `result` and adds them to this note.
  void take_from(CheckResult& result);
  [[nodiscard]] bool empty() const { return keys_by_code_.empty(); }
  // Returns, for example, "note: minor: ingress, retention [values/ignored-key]; ...".
  [[nodiscard]] std::string text() const;

 private:
  std::map<std::string, std::vector<std::string>> keys_by_code_;
};

}  // namespace tempo_admission::app
