#include "app/serve/refusals.hpp"

#include <cstddef>
#include <map>
#include <mutex>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "app/refusal_event_fields.hpp"
#include "app/serve/metric_family.hpp"
#include "app/serve/outcome.hpp"
#include "tempo_admission/admission/admitter.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/status.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

constexpr const char* overflow_label_value = "_other";

void add_violations(const policy::Finding& reason, Refusal& refusal) {
  const auto add_for_tenant = [&](std::string_view name) {
    if (refusal.violations.size() >= refusal_event::max_violations) return;
    std::string tenant = refusal.request->is_core("Secret") ? "" : sanitize_name(name);
    tempo::redact(tenant);
    refusal.violations.insert({std::move(tenant), reason.what.code});
  };
  if (reason.loss.losing_tenants.empty()) add_for_tenant(policy::shown_tenant(reason.what));
  for (const std::string& tenant : reason.loss.losing_tenants) add_for_tenant(tenant);
}

// Picks one code for each tenant, so that a refused write adds exactly 1 to that tenant's counters.
// Violations without a tenant are counted only if the write has none with a tenant.
std::map<std::string, std::string> first_code_by_tenant(const Refusal& refusal) {
  std::map<std::string, std::string> codes;
  for (const Violation& violation : refusal.violations)
    codes.emplace(violation.tenant, violation.code);
  if (codes.size() > 1) codes.erase("");
  return codes;
}

std::string namespace_label(const kube::AdmissionRequest& request) {
  return std::string(is_valid_namespace_name(request.namespace_name) ? request.namespace_name
                                                                     : overflow_label_value);
}

}  // namespace

std::optional<Refusal> refusal_in(kube::Phase phase, const admission::Admission& admission) {
  const policy::Decision& decision = admission.decision;
  if (decision.allowed && phase == kube::Phase::mutate) return std::nullopt;
  std::optional<Refusal> refusal;
  for (const policy::Finding& finding : decision.findings) {
    const bool is_reason = decision.allowed ? denies_if_enforced(finding) : denies(finding);
    if (!is_reason) continue;
    if (!refusal) refusal = {&admission.request, outcome_of(decision), &finding};
    refusal->codes.insert(finding.what.code);
    add_violations(finding, *refusal);
  }
  return refusal;
}

bool is_valid_namespace_name(std::string_view name) {
  constexpr std::size_t max_bytes = 63;
  return name.size() <= max_bytes && has_dns_label_form(name);
}

std::string sanitize_name(std::string_view name) {
  constexpr std::size_t max_bytes = 253;
  return kube::clean_text(name.substr(0, max_bytes + 1), max_bytes);
}

std::string refused_object_name(const kube::AdmissionRequest& request) {
  return sanitize_name(request.name.empty() ? request.object.generate_name() : request.name);
}

void RefusalCounters::count(const Refusal& refusal) {
  const std::lock_guard lock(mutex_);
  count_by_code(refusal);
  if (!refusal.request->dry_run) count_by_tenant(refusal);
}

void RefusalCounters::count_by_code(const Refusal& refusal) {
  for (const std::string_view code : refusal.codes) {
    CodeSeries series{namespace_label(*refusal.request), std::string(code), refusal.outcome,
                      refusal.request->dry_run};
    if (by_code_.size() >= max_named_series && !by_code_.contains(series))
      series.namespace_name = overflow_label_value;
    ++by_code_[series];
  }
}

// The labels `kind` and `code` are never replaced with "_other", because they have few values: the
// policy's rules select only a few kinds, and the set of codes is fixed.
void RefusalCounters::count_by_tenant(const Refusal& refusal) {
  const kube::AdmissionRequest& request = *refusal.request;
  for (const auto& [tenant, code] : first_code_by_tenant(refusal)) {
    TenantSeries series{.namespace_name = namespace_label(request),
                        .kind = std::string(request.kind.kind),
                        .object = refused_object_name(request),
                        .tenant = tenant,
                        .code = code,
                        .outcome = refusal.outcome};
    if (by_tenant_.size() >= max_named_series && !by_tenant_.contains(series))
      series.namespace_name = series.object = series.tenant = overflow_label_value;
    ++by_tenant_[series];
  }
}

// The label is `object_namespace`, because Prometheus already gives each target a `namespace`
// label.
void RefusalCounters::add_to(MetricsPage& page) const {
  auto& refusals = page.counter("tempo_admission_refusals_total",
                                "Writes that were refused or would be, by namespace and code");
  const std::lock_guard lock(mutex_);
  for (const auto& [series, count] : by_code_) {
    const auto& [name, code, outcome, is_dry_run] = series;
    add(refusals,
        {{"object_namespace", name},
         {"code", code},
         {"outcome", to_string(outcome)},
         {"dry_run", is_dry_run ? "true" : "false"}},
        count);
  }
  auto& writes =
      page.counter("tempo_admission_refused_writes_total",
                   "Writes that were refused or would be, by object and tenant; no dry runs");
  for (const auto& [series, count] : by_tenant_)
    add(writes,
        {{"object_namespace", series.namespace_name},
         {"kind", series.kind},
         {"object", series.object},
         {"tenant", series.tenant},
         {"code", series.code},
         {"outcome", to_string(series.outcome)}},
        count);
}

}  // namespace tempo_admission::app
