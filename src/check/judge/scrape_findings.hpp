// Reports the pods of Tempo that Prometheus scrapes twice, or in a way that cannot work.
#pragma once

#include <span>

#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// A finding belongs to the Service through which the target is found, or else to the workload. That
// object gets a result if it has none.
void report_scrape_problems(const policy::Policy& policy, const CheckOptions& options,
                            std::span<BatchResult> batch_results);

// Such a Service must not be annotated, also if the finding is suppressed.
[[nodiscard]] bool is_wrongly_scraped(const CheckResult& result);

}  // namespace tempo_admission::check
