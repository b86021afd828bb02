#include "app/report/scan_json.hpp"

#include <array>
#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>

#include "app/report/cluster_report.hpp"
#include "app/report/json_parts.hpp"
#include "app/webhook_state.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

nlohmann::ordered_json readiness_json(const check::StoredReport& scan) {
  auto rows = nlohmann::ordered_json::array();
  for (const auto& [name, row] : scan.namespaces)
    rows.push_back({{"namespace", name},
                    {"mode", to_string(row.mode)},
                    {"errors", row.errors},
                    {"wouldRefuse", row.refused},
                    {"wouldPatch", row.patched},
                    {"notGuarded", row.unguarded},
                    {"ready", row.is_ready},
                    {"wronglyScraped", row.wrongly_scraped},
                    {"blockedTenants", row.blocked_tenants}});
  return rows;
}

nlohmann::ordered_json policy_json(const check::UsedPolicy& used) {
  constexpr std::array words{"unknown", "none", "same", "differs"};
  return {{"name", used.name},
          {"installed", words.at(static_cast<std::size_t>(used.installed))},
          {"effects", used.effects},
          {"notSent", used.unsent}};
}

nlohmann::ordered_json blocked_edits_json(const check::CheckReport& report) {
  auto edits = nlohmann::ordered_json::array();
  for (const check::CheckResult& result : report.results)
    for (const check::BlockedEdit& edit : result.blocked_edits)
      edits.push_back({{"namespace", result.namespace_name},
                       {"kind", result.kind},
                       {"name", result.name},
                       {"tenant", or_null(edit.tenant)},
                       {"code", edit.reason.code},
                       {"message", edit.reason.message}});
  return edits;
}

nlohmann::ordered_json webhook_state_json(const WebhookState& webhook) {
  return {{"name", webhook.deployment},
          {"mode", to_string(webhook.mode)},
          {"failurePolicy", webhook.failure_policy()},
          {"registered", !webhook.unsent.lacks_mutating},
          {"replicas", webhook.replicas.desired},
          {"readyReplicas", webhook.replicas.ready}};
}

nlohmann::ordered_json recent_writes_json(const RecentWrites& writes) {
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

std::string scan_members_as_json(const ClusterReport& report) {
  const nlohmann::ordered_json members{
      {"namespaces", readiness_json(report.scan)},
      {"notListed", report.scan.unlisted_kinds},
      {"policy", policy_json(report.scan.policy)},
      {"blockedEdits", blocked_edits_json(report.scan.report)},
      {"webhook", report.webhook ? webhook_state_json(*report.webhook) : nullptr},
      {"recentWrites", report.recent_writes ? recent_writes_json(*report.recent_writes) : nullptr}};
  std::string text;
  for (const auto& [name, value] : members.items())
    text += ",\n  \"" + name + "\": " + json_part(value, 1);
  return text;
}

}  // namespace tempo_admission::app
