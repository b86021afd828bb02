#include "app/serve/refusals.hpp"

#include <cstddef>
#include <mutex>
#include <optional>
#include <string_view>

#include "app/serve/metric_family.hpp"
#include "app/serve/outcome.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::app {

std::optional<Refusal> refusal_in(kube::Phase phase, const admission::Admission& admission) {
  const policy::Decision& decision = admission.decision;
  if (decision.allowed && phase == kube::Phase::mutate) return std::nullopt;
  std::optional<Refusal> refusal;
  for (const policy::Finding& finding : decision.findings) {
    // A webhook that enforces would have added a missing annotation.
    const bool is_reason =
        decision.allowed ? denies_if_enforced(finding) && finding.missing.empty() : denies(finding);
    if (!is_reason) continue;
    if (!refusal) refusal = {&admission.request, outcome_of(decision), &finding};
    refusal->codes.insert(finding.what.code);
  }
  return refusal;
}

bool is_namespace_name(std::string_view name) {
  constexpr std::size_t max_bytes = 63;
  return name.size() <= max_bytes && has_dns_label_form(name);
}

void RefusalCounters::count(const Refusal& refusal) {
  constexpr std::string_view other = "_other";
  const kube::AdmissionRequest& request = *refusal.request;
  const std::string_view name =
      is_namespace_name(request.namespace_name) ? request.namespace_name : other;
  const std::lock_guard lock(mutex_);
  for (const std::string_view code : refusal.codes) {
    Series series(name, code, refusal.outcome, request.dry_run);
    if (counts_.size() >= max_named_series && !counts_.contains(series))
      std::get<0>(series) = other;
    ++counts_[series];
  }
}

// Prometheus gives each target a label `namespace`, so that of the object has another name.
void RefusalCounters::add_to(MetricsPage& page) const {
  auto& refusals = page.counter("tempo_admission_refusals_total",
                                "Writes that were refused or would be, by namespace and code");
  const std::lock_guard lock(mutex_);
  for (const auto& [series, count] : counts_) {
    const auto& [name, code, outcome, is_dry_run] = series;
    add(refusals,
        {{"object_namespace", name},
         {"code", code},
         {"outcome", to_string(outcome)},
         {"dry_run", is_dry_run ? "true" : "false"}},
        count);
  }
}

}  // namespace tempo_admission::app
