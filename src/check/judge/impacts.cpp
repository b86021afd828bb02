#include "check/judge/impacts.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <vector>

#include "check/judge/gaps.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"

namespace tempo_admission::check {
namespace {

bool is_about_credential(const ReportedFinding& found) {
  return is_one_of(found.finding.what.code, {code::configmap_plaintext_credential.code,
                                             code::overrides_literal_credential.code});
}

// An entry that Tempo never applies to a span refuses none.
void spare_unused_entries(CheckResult& result) {
  bool is_unread = false;
  bool is_single_tenant = false;
  std::set<std::string> misnamed;
  for_each_finding(result, [&](const ReportedFinding& found) {
    const Diagnostic& problem = found.finding.what;
    is_unread |= problem.code == code::configmap_overrides_not_read.code;
    is_single_tenant |= problem.code == code::configmap_single_tenant.code;
    if (is_one_of(problem.code, {code::overrides_glob_tenant.code, code::overrides_tenant_id.code}))
      misnamed.insert(problem.tenant_name);
  });
  for (ReportedFinding& found : result.findings) {
    const std::string& tenant = found.finding.what.tenant_name;
    const bool gets_no_span = is_single_tenant && !is_one_of(tenant, {"*", "single-tenant"});
    if (!tenant.empty() && (is_unread || gets_no_span || misnamed.contains(tenant)))
      doubt_outage(found.finding.what);
  }
}

}  // namespace

void settle_impacts(CheckResult& result, Gaps gaps, const policy::FindingCollector& collector) {
  spare_unused_entries(result);
  // Tempo's charts say nothing of what another chart makes of its values.
  if (std::ranges::any_of(gaps, &Gap::fits_own_chart))
    std::erase_if(result.findings,
                  [](const ReportedFinding& found) { return !is_about_credential(found); });
  if (std::ranges::none_of(gaps, &Gap::is_spare_file)) return;
  for (ReportedFinding& found : result.findings) {
    Diagnostic& problem = found.finding.what;
    const bool is_lowered_error = catalog_row(problem).effect != Effect::warning;
    if (!is_lowered_error && !is_about_credential(found) && !collector.has_own_severity(problem))
      problem.impact = Impact::minor;
  }
}

}  // namespace tempo_admission::check
