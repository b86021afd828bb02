// If an installation runs a Tempo version that is newer than any this program knows, each of its
// files gets a warning. This class keeps only the first such warning of each installation.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::app {

class NewerNotices {
 public:
  // Removes the repeated warnings from `part`. Call this for each part of a report, in order. If
  // the policy has raised such a warning to an error, it is kept, because it explains a denial.
  void drop_repeats(check::CheckReport& part) {
    for (check::CheckResult& result : part.results)
      std::erase_if(result.findings,
                    [&](const auto& reported) { return is_repeat(result, reported); });
  }

 private:
  bool is_repeat(const check::CheckResult& result, const check::ReportedFinding& reported) {
    const Diagnostic& diagnostic = reported.finding.what;
    if (diagnostic.code != code::tempo_version_newer.code || diagnostic.severity == Severity::error)
      return false;
    const auto size_before = seen_.size();
    if (reported.installations.empty()) seen_.emplace(result.installation, diagnostic.message);
    for (const std::string& location : reported.installations)
      seen_.emplace(location, diagnostic.message);
    return seen_.size() == size_before;
  }

  std::set<std::pair<std::string, std::string>> seen_;  // pairs of installation and message
};

}  // namespace tempo_admission::app
