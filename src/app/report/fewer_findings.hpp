// Shortens a result for people. Reports for programs, and all counts, keep each finding.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "app/report/report.hpp"

namespace tempo_admission::app {

// Leaves one finding for each cause: for the fields of a file that only Tempo 2 loads, and in a
// scan, for a mistake that tenants share. In a repository, each of those has a line to edit.
void merge_causes(CheckResult& result, Listed listed);

// Collects minor findings for one line.
class MinorNote {
 public:
  void add(const ReportedFinding& found);
  // Moves the result's minor findings here.
  void take_from(CheckResult& result);
  [[nodiscard]] bool empty() const { return keys_by_code_.empty(); }
  // "note: minor: ingress, retention [values/ignored-key]; ..."
  [[nodiscard]] std::string text() const;

 private:
  std::map<std::string, std::vector<std::string>> keys_by_code_;
};

}  // namespace tempo_admission::app
