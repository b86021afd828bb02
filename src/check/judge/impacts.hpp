// Adjusts the impact of a file's findings, using context that no single rule has: the file's other
// findings, and how the file is deployed.
#pragma once

#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {

// Must be called after all findings have been added to `result`.
void adjust_finding_impacts_to_context(CheckResult& result, const policy::Setup& setup,
                                       const policy::FindingCollector& collector);

}  // namespace tempo_admission::check
