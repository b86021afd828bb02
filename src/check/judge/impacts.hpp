// Ranks a file's findings by what no single rule sees: its other findings, and how it is deployed.
#pragma once

#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {

// Call it when the result has all its findings.
void finalize_impacts(CheckResult& result, const policy::Setup& setup,
                      const policy::FindingCollector& collector);

}  // namespace tempo_admission::check
