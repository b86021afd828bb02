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

// Returns true if the result has no error, and its list of warnings was cut short. A warning that
// was left out may be an outage, or may show that a listed one is none.
[[nodiscard]] bool may_misrate_outages(const CheckResult& result);

// Makes `capped` agree about outages with `longer`, which is the result for the same input with a
// higher cap. If only `longer` has an outage, it takes the place of the last listed warning.
void take_outages_from(const CheckResult& longer, CheckResult& capped);

}  // namespace tempo_admission::check
