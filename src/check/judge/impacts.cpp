#include "check/judge/impacts.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::check {
namespace {

bool is_about_credential(const ReportedFinding& reported) {
  return is_one_of(reported.finding.what.code, {code::configmap_plaintext_credential.code,
                                                code::overrides_literal_credential.code});
}

void clear_outage_impact(ReportedFinding& reported) {
  doubt_outage(reported.finding.what);
  reported.may_be_outage = false;
}

bool is_about_intentionally_blocked_tenant(const ReportedFinding& reported) {
  const Diagnostic& problem = reported.finding.what;
  return problem.code == code::overrides_no_rate_limit.code && problem.impact != Impact::outage &&
         !reported.may_be_outage;
}

// Clears the "outage" impact of findings about tenant entries that no span depends on. These are
// entries that Tempo never applies, and entries that refuse all spans on purpose.
void clear_outage_impact_for_unused_tenants(CheckResult& result) {
  bool is_unread = false;
  bool is_single_tenant = false;
  std::set<std::string> tenants_without_spans;
  for_each_finding(result, [&](const ReportedFinding& reported) {
    const Diagnostic& problem = reported.finding.what;
    is_unread |= problem.code == code::configmap_overrides_not_read.code;
    is_single_tenant |= problem.code == code::configmap_single_tenant.code;
    if (is_one_of(problem.code,
                  {code::overrides_glob_tenant.code, code::overrides_tenant_id.code}) ||
        is_about_intentionally_blocked_tenant(reported))
      tenants_without_spans.insert(problem.tenant_name);
  });
  for (ReportedFinding& reported : result.findings) {
    const std::string& tenant = reported.finding.what.tenant_name;
    const bool gets_no_span = is_single_tenant && !is_one_of(tenant, {"*", "single-tenant"});
    if (!tenant.empty() && (is_unread || gets_no_span || tenants_without_spans.contains(tenant)))
      clear_outage_impact(reported);
  }
}

bool is_scaled_to_zero(const policy::Setup& setup) {
  return !setup.containers.empty() &&
         std::ranges::all_of(setup.containers, &TempoContainer::is_scaled_to_zero);
}

// Returns true if the finding matters even in a values file that no known release uses. Someone may
// still deploy such a file by other means.
bool matters_in_unused_values_file(const ReportedFinding& reported) {
  const Diagnostic& problem = reported.finding.what;
  const bool is_lowered_error = catalog_row(problem).effect != Effect::warning;
  // Whether a port finding is an outage depends on the pod's other containers, which are unknown.
  const bool is_about_port = is_one_of(
      problem.code, {code::config_closed_port.code, code::config_unreachable_receiver.code});
  return is_lowered_error || reported.may_be_outage || is_about_port ||
         is_about_credential(reported) || problem.detail == Detail::ignored_opt_out;
}

bool is_outage(const ReportedFinding& reported) {
  return reported.finding.what.is_outage();
}

bool stands_for_omitted_warnings(const ReportedFinding& reported) {
  return reported.finding.omitted && reported.finding.omitted->warnings > 0;
}

// Lists `outage` in place of the last listed warning, which is then counted as omitted.
void replace_last_listed_warning(const ReportedFinding& outage, CheckResult& capped) {
  auto& findings = capped.findings;
  const auto end_of_list = std::ranges::find_if(findings, stands_for_omitted_warnings);
  if (end_of_list == findings.begin() || end_of_list == findings.end()) return;
  const ReportedFinding displaced = std::exchange(*(end_of_list - 1), outage);
  auto& counts = end_of_list->finding.omitted.value().by_code;
  ++counts[{displaced.finding.what.code, Severity::warning}];
  const auto count = counts.find({outage.finding.what.code, Severity::warning});
  if (count != counts.end() && --count->second == 0) counts.erase(count);
}

}  // namespace

bool may_misrate_outages(const CheckResult& result) {
  const auto is_error = [](const ReportedFinding& reported) {
    return reported.finding.what.severity == Severity::error;
  };
  return std::ranges::any_of(result.findings, stands_for_omitted_warnings) &&
         std::ranges::none_of(result.findings, is_error);
}

void take_outages_from(const CheckResult& longer, CheckResult& capped) {
  std::set<std::string> outages;
  for (const ReportedFinding& reported : longer.findings)
    if (is_outage(reported)) outages.insert(policy::identity_across_states(reported.finding.what));
  for (ReportedFinding& reported : capped.findings)
    if (!outages.contains(policy::identity_across_states(reported.finding.what)))
      doubt_outage(reported.finding.what);
  if (!outages.empty() && std::ranges::none_of(capped.findings, is_outage))
    replace_last_listed_warning(*std::ranges::find_if(longer.findings, is_outage), capped);
}

void adjust_finding_impacts_to_context(CheckResult& result, const policy::Setup& setup,
                                       const policy::FindingCollector& collector) {
  clear_outage_impact_for_unused_tenants(result);
  if (is_scaled_to_zero(setup)) std::ranges::for_each(result.findings, clear_outage_impact);
  // If the values belong to the repository's own chart, the rules for Tempo's charts do not apply,
  // and only findings about credentials remain valid.
  if (std::ranges::any_of(setup.gaps, &Gap::matches_local_chart))
    std::erase_if(result.findings,
                  [](const ReportedFinding& reported) { return !is_about_credential(reported); });
  if (std::ranges::none_of(setup.gaps, &Gap::is_unused_values_file)) return;
  for (ReportedFinding& reported : result.findings) {
    Diagnostic& problem = reported.finding.what;
    if (!matters_in_unused_values_file(reported) && !collector.has_severity_override(problem))
      problem.impact = Impact::minor;
  }
}

}  // namespace tempo_admission::check
