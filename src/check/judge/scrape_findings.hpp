// Reports the pods of Tempo that Prometheus scrapes twice, or in a way that cannot work.
#pragma once

#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Reports duplicate and failing scrapes. Each finding is added to the result of the Service through
// which Prometheus discovers the pods, or else to that of the workload. That result is created if
// needed. Also corrects the advice for unselected Services whose port is closed.
void report_scrape_problems(const policy::Policy& policy, const CheckOptions& options,
                            ResultsBeforeSourceMapping& results);

// Returns true if the result has a finding about a duplicate or failing scrape, even a suppressed
// one. Such a Service must not be annotated.
[[nodiscard]] bool is_wrongly_scraped(const CheckResult& result);

}  // namespace tempo_admission::check
