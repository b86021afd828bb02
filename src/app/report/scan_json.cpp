#include "app/report/scan_json.hpp"

#include <array>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "app/installed/webhook_probe.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/json_parts.hpp"
#include "app/report/policy_difference.hpp"
#include "app/report/verdict.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/reach.hpp"

namespace tempo_admission::app {
namespace {

nlohmann::ordered_json readiness_json(const check::ScanResults& scan) {
  auto rows = nlohmann::ordered_json::array();
  for (const auto& [name, row] : scan.namespaces)
    rows.push_back({{"namespace", name},
                    {"mode", to_string(row.mode)},
                    {"errors", row.errors},
                    {"wouldRefuse", row.blocked.objects},
                    {"wouldPatch", row.patched},
                    {"notGuarded", row.unguarded},
                    {"ready", is_ready_to_enforce(row)},
                    {"wronglyScraped", row.wrongly_scraped},
                    {"blockedTenants", row.blocked.tenants},
                    {"auditedObjects", row.audited.objects},
                    {"auditedTenants", row.audited.tenants},
                    {"exempt", row.is_exempt}});
  return rows;
}

nlohmann::ordered_json policy_json(const check::UsedPolicy& used_policy) {
  constexpr std::array state_names{"unknown", "none", "same", "differs"};
  return {{"name", used_policy.name},
          {"installed", state_names.at(static_cast<std::size_t>(used_policy.installed))},
          {"effects", used_policy.effects},
          {"notSent", used_policy.unsent}};
}

nlohmann::ordered_json difference_json(const PolicyDifference& difference) {
  return {{"newViolations", difference.added},
          {"sharedViolations", difference.shared.size()},
          {"resolvedViolations", difference.resolved},
          {"changedServices", difference.changed_services},
          {"partial", difference.is_cut}};
}

nlohmann::ordered_json rule_matches_json(const ClusterReport& report) {
  auto rows = nlohmann::ordered_json::array();
  for (const policy::Reach& reach : report.scan.reach)
    rows.push_back({{"rule", reach.rule},
                    {"limit", or_null(reach.limit)},
                    {"services", reach.services},
                    {"configMaps", reach.config_maps},
                    {"secrets", reach.secrets},
                    {"tenants", reach.tenants},
                    {"defaults", reach.defaults},
                    {"whyNothing", or_null(reach.no_match_reason)}});
  return {{"partial", report.is_partial() || !report.scan.failures.empty()}, {"rules", rows}};
}

nlohmann::ordered_json exceptions_json(const ClusterReport& report) {
  auto rows = nlohmann::ordered_json::array();
  for (const auto& [kind, subject, reason, until] : report.exceptions)
    rows.push_back(
        {{"kind", kind}, {"for", subject}, {"until", or_null(until)}, {"reason", or_null(reason)}});
  return rows;
}

nlohmann::ordered_json blocked_edits_json(
    const check::CheckReport& report,
    std::vector<check::BlockedEdit> check::CheckResult::* edits_member) {
  auto edits = nlohmann::ordered_json::array();
  for (const check::CheckResult& result : report.results)
    for (const check::BlockedEdit& edit : result.*edits_member)
      edits.push_back({{"namespace", result.namespace_name},
                       {"kind", result.kind},
                       {"name", result.name},
                       {"tenant", or_null(edit.tenant)},
                       {"code", edit.reason.code},
                       {"message", edit.reason.message}});
  return edits;
}

nlohmann::ordered_json verdict_json(const Verdict& verdict) {
  return {{"question", verdict.question},
          {"answer", lower_case(verdict.answer_label())},
          {"reasons", verdict.reasons}};
}

nlohmann::ordered_json probe_json(const ProbeResult& probe) {
  const char* result = "not tested";
  if (probe.status == ProbeResult::Status::answered) result = "answers";
  if (probe.status == ProbeResult::Status::unanswered) result = "does not answer";
  return {{"result", result},
          {"reason", or_null(probe.reason)},
          {"nextStep", or_null(probe.next_step)},
          {"otherMode", or_null(probe.other_mode)},
          {"otherPolicy", probe.has_other_policy}};
}

nlohmann::ordered_json webhook_state_json(const WebhookState& webhook) {
  return {{"name", webhook.deployment},
          {"mode", to_string(webhook.mode)},
          {"failurePolicy", webhook.failure_policy()},
          {"registered", !webhook.unsent.lacks_mutating_config},
          {"replicas", webhook.replicas.desired},
          {"readyReplicas", webhook.replicas.ready},
          {"probe", probe_json(webhook.probe)},
          {"rolloutUnfinished", webhook.replicas.is_rollout_unfinished},
          {"caBundleProblem", or_null(webhook.unsent.ca_bundle_problem)}};
}

nlohmann::ordered_json refused_writes_json(const RecentRefusedWrites& writes) {
  auto groups = nlohmann::ordered_json::array();
  for (const auto& [group, tally] : writes.groups)
    groups.push_back({{"namespace", group.namespace_name},
                      {"kind", group.kind},
                      {"name", group.name},
                      {"tenant", or_null(group.tenant)},
                      {"code", or_null(group.code)},
                      {"user", or_null(group.user)},
                      {"reason", group.reason},
                      {"events", tally.events},
                      {"lastSeen", rfc3339_text(tally.last)}});
  return {{"since", or_null(writes.oldest ? rfc3339_text(*writes.oldest) : "")},
          {"whyUnknown", or_null(writes.why_unknown)},
          {"groups", groups}};
}

}  // namespace

nlohmann::ordered_json scan_only_json_members(const ClusterReport& report) {
  return {
      {"verdict", verdict_json(verdict_of(report))},
      {"namespaces", readiness_json(report.scan)},
      {"notListed", report.scan.unlisted_kinds},
      {"policy", policy_json(report.scan.policy)},
      {"difference", report.difference ? difference_json(*report.difference) : nullptr},
      {"reach", rule_matches_json(report)},
      {"exceptions", exceptions_json(report)},
      {"blockedEdits", blocked_edits_json(report.scan.report, &check::CheckResult::blocked_edits)},
      {"auditedEdits", blocked_edits_json(report.scan.report, &check::CheckResult::audited_edits)},
      {"webhook", report.webhook ? webhook_state_json(*report.webhook) : nullptr},
      {"recentWrites",
       report.recent_writes ? refused_writes_json(*report.recent_writes) : nullptr}};
}

}  // namespace tempo_admission::app
