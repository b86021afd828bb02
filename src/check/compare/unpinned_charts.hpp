// Checks charts without a version, of which Helm installs the newest release.
#pragma once

#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Checks the texts again with the newest chart for each of `run.unpinned_releases`, and adds the
// outcome to `run`, which has the findings that do not depend on the chart's version.
//
// Such a release may have been installed long ago. So a finding that only the newest chart has
// becomes an ordinary warning without edits, and the errors and outages of `run` are kept.
void report_findings_for_newest_charts(const policy::Policy& policy, const CheckOptions& options,
                                       std::vector<NamedText> texts, CheckRun& run);

}  // namespace tempo_admission::check
