#include "app/report/readiness_report.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <cstddef>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "app/command.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/policy_source.hpp"
#include "app/refusal_event_fields.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/report.hpp"
#include "app/report/table.hpp"
#include "app/report/verdict.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/rfc3339.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

std::string format_first_name_and_more_count(const std::set<std::string>& objects) {
  if (objects.empty()) return "none";
  return *objects.begin() +
         (objects.size() == 1 ? "" : " and " + std::to_string(objects.size() - 1) + " more");
}

std::string format_refused_edits(const check::BlockedObjectsAndTenants& edits,
                                 TenantListStyle tenant_display) {
  Lines parts;
  if (!edits.objects.empty()) parts.push_back(format_first_name_and_more_count(edits.objects));
  if (!edits.tenants.empty())
    parts.push_back(tenant_display == TenantListStyle::counted
                        ? counted(edits.tenants.size(), "tenant")
                        : named_tenants({edits.tenants.begin(), edits.tenants.end()}));
  return joined(parts, "; ");
}

// Lists the objects and tenants whose edits would be refused, and then those that only violate a
// rule in `audit` mode. One that is in both groups is listed only in the first.
std::string format_refused_edits_cell(const check::EnforcementReadiness& row,
                                      TenantListStyle tenant_display) {
  check::BlockedObjectsAndTenants audited = row.audited;
  for (const std::string& object : row.blocked.objects) audited.objects.erase(object);
  for (const std::string& tenant : row.blocked.tenants) audited.tenants.erase(tenant);
  Lines parts;
  if (!row.blocked.empty()) parts.push_back(format_refused_edits(row.blocked, tenant_display));
  if (!audited.empty())
    parts.push_back("audited: " + format_refused_edits(audited, tenant_display));
  return parts.empty() ? "none" : joined(parts, "; ");
}

std::string readiness_cell(const check::EnforcementReadiness& row) {
  if (row.is_exempt) return "exempt";
  const std::string reason = why_not_ready(row);
  if (!reason.empty()) return "not ready: " + reason;
  return row.has_other_policy ? "passes the proposed policy" : "ready";
}

// A multi-line hint contains text to paste, so it is shown only with the finding, not in this cell.
std::string format_block_reason_cell(const check::BlockedEdit& edit) {
  const Diagnostic& reason = edit.reason;
  const std::string message =
      edit.tenant.empty() ? policy::message_with_tenant(reason) : reason.message;
  const std::string hint = hint_with_reasons(reason);
  const bool has_short_hint = !hint.empty() && hint.find('\n') == std::string::npos;
  return has_short_hint ? message + " (" + hint + ')' : message;
}

struct RefusedWriteRow {
  RecentRefusedWrites::Group group;
  RecentRefusedWrites::EventCount tally;
  std::size_t waiting_workloads = 0;
};

// Builds the rows of the table of refused writes. When a ConfigMap is refused, the workloads that
// need it are refused too. Such a workload is counted in the row of that ConfigMap, which is taken
// to be the same user's ConfigMap with the closest timestamp. If the ConfigMap's Event has expired,
// the workloads share one row.
std::vector<RefusedWriteRow> group_refused_writes_by_cause(const RecentRefusedWrites& writes) {
  const auto is_waiting_for_config = [](const RecentRefusedWrites::Group& group) {
    return group.code == code::manifest_config_not_stored.code;
  };
  const auto writer_key = [](const RecentRefusedWrites::Group& group) {
    return std::array<std::string_view, 3>{group.namespace_name, group.user, group.reason};
  };
  std::vector<RefusedWriteRow> rows;
  std::map<std::array<std::string_view, 3>, std::vector<std::size_t>> causes_by_writer;
  for (const auto& [group, tally] : writes.groups) {
    if (is_waiting_for_config(group)) continue;
    if (group.kind == "ConfigMap") causes_by_writer[writer_key(group)].push_back(rows.size());
    rows.push_back({group, tally});
  }
  for (const auto& [group, tally] : writes.groups) {
    if (!is_waiting_for_config(group)) continue;
    std::vector<std::size_t>& causes = causes_by_writer[writer_key(group)];
    if (causes.empty()) {
      causes.push_back(rows.size());
      rows.push_back({group, tally});
      continue;
    }
    const auto distance = [&rows, last = tally.last](std::size_t row) {
      return std::chrono::abs(rows[row].tally.last - last);
    };
    ++rows[std::ranges::min(causes, {}, distance)].waiting_workloads;
  }
  return rows;
}

}  // namespace

bool includes_namespace_readiness(ReportFormat format) {
  return format == ReportFormat::text || format == ReportFormat::markdown ||
         format == ReportFormat::json || format == ReportFormat::html;
}

std::string describe_used_policy(const check::UsedPolicy& used_policy) {
  constexpr std::array endings{
      "; it was not compared with the installed one: ",
      "; no webhook is registered, so writes pass unchecked.", ", as installed.",
      "; the installed one differs, so give --policy installed to predict the webhook."};
  std::string line = "The policy is " + used_policy.name +
                     endings.at(static_cast<std::size_t>(used_policy.installed)) +
                     used_policy.why_unknown;
  if (used_policy.unsent.empty()) return line;
  return line + " The API server does not send everything to " + first_few(used_policy.unsent, 1) +
         ". Upgrade the release without a value 'webhooks', or print the webhooks again.";
}

std::string describe_kinds_forbidden_to_list(const check::ScanResults& scan) {
  if (scan.unlisted_kinds.empty()) return {};
  std::vector<std::string> resources;
  std::set<std::string> chart_values;
  for (const check::StoredKind& kind : check::stored_kinds) {
    if (!is_one_of(kind.kind, scan.unlisted_kinds)) continue;
    resources.push_back(std::string(kind.resource) + '.' + std::string(kind.group));
    chart_values.emplace(kind.granted_by);
  }
  return "no " + joined(scan.unlisted_kinds, " or ") + " was checked; grant the verb 'list' on " +
         joined(resources) + ", or set the chart's " + joined(chart_values, " and ");
}

std::string format_readable_time(std::chrono::sys_seconds time) {
  std::string text = rfc3339_text(time);
  std::ranges::replace(text, 'T', ' ');
  return text.substr(0, text.rfind(':')) + " UTC";
}

std::string describe_scan_scope(const ClusterReport& report, const ScanCommand& command) {
  return "Cluster " + report.cluster + ", " +
         (scans_whole_cluster(command) ? "all namespaces" : "only " + joined(command.namespaces)) +
         ", scanned on " + format_readable_time(report.time) + '.';
}

Lines status_lines(const ClusterReport& report, const ScanCommand& command) {
  const check::ScanResults& scan = report.scan;
  Lines lines = report.webhook ? status_lines(*report.webhook) : Lines();
  lines.push_back(describe_used_policy(scan.policy));
  if (scan.namespaces.empty()) return lines;
  if (!command.webhook.mode && scan.policy.installed == check::UsedPolicy::Installed::unknown)
    lines.emplace_back(
        "The modes are the policy's; give --webhook-mode if the webhook runs with a lower one.");
  if (scan.policy.installed == check::UsedPolicy::Installed::none)
    lines.emplace_back("The modes are those that a webhook would have.");
  if (!scan.unlisted_kinds.empty())
    lines.push_back("The report lacks what the scan may not list: " + joined(scan.unlisted_kinds) +
                    '.');
  return lines;
}

Table readiness_table(const ClusterReport& report, TenantListStyle tenant_display) {
  const bool enforces = webhook_enforces_all_rules(report);
  Table rows{{"namespace", "mode", "errors", enforces ? "blocked edits" : "would refuse",
              "lack annotations", "not guarded", enforces ? "state" : "to enforce"}};
  for (const auto& [name, row] : report.scan.namespaces)
    rows.push_back({name, std::string(to_string(row.mode)),
                    at_least_if(row.is_cut) + std::to_string(row.errors),
                    format_refused_edits_cell(row, tenant_display),
                    row.patched.empty() ? "none" : counted(row.patched.size(), "Service"),
                    format_first_name_and_more_count(row.unguarded), readiness_cell(row)});
  return rows;
}

Table blocked_edits_table(const check::CheckReport& report) {
  Table rows{{"refused", "object", "why", "code"}};
  for (const CheckResult& result : report.results) {
    const auto add = [&](const check::BlockedEdit& edit, const char* mark) {
      rows.push_back({(edit.tenant.empty() ? "every edit" : "tenant " + edit.tenant) + mark,
                      title_of(result), format_block_reason_cell(edit), edit.reason.code});
    };
    for (const check::BlockedEdit& edit : result.blocked_edits) add(edit, "");
    for (const check::BlockedEdit& edit : result.audited_edits) add(edit, " (audited)");
  }
  return rows;
}

std::string explain_blocked_edits(const check::ScanResults& scan) {
  const auto has_any = [&](check::BlockedObjectsAndTenants check::EnforcementReadiness::* edits) {
    return std::ranges::any_of(scan.namespaces,
                               [&](const auto& entry) { return !(entry.second.*edits).empty(); });
  };
  const bool has_audited = has_any(&check::EnforcementReadiness::audited);
  if (!has_audited && !has_any(&check::EnforcementReadiness::blocked)) return {};
  std::string line =
      "An enforcing webhook refuses an edit of such a tenant, unless the edit fixes the violation, "
      "lowers quotas, moves values toward their limits, or lifts a throttle. The tenant can still "
      "send traces.";
  if (has_audited)
    line += " It refuses that of an audited tenant only once you enforce that rule or limit.";
  return line;
}

Table refused_writes_table(const RecentRefusedWrites& writes) {
  const auto or_dash = [](const std::string& text) { return text.empty() ? "-" : text; };
  std::vector<RefusedWriteRow> groups = group_refused_writes_by_cause(writes);
  std::ranges::stable_sort(groups, std::greater(),
                           [](const RefusedWriteRow& row) { return row.tally.last; });
  Table rows{{"object", "tenant", "code", "user", "outcome", "events", "last seen"}};
  for (const auto& [group, tally, waiting] : groups)
    rows.push_back({group.kind + ' ' + group.namespace_name + '/' + group.name +
                        (waiting == 0 ? "" : " and " + counted(waiting, "workload")),
                    or_dash(group.tenant), or_dash(group.code), or_dash(group.user),
                    group.reason == refusal_event::refused ? "refused" : "would refuse",
                    std::to_string(tally.events), format_readable_time(tally.last)});
  return rows;
}

std::string refused_writes_caption(const RecentRefusedWrites& writes) {
  if (!writes.why_unknown.empty())
    return "Recent writes are not known: " + writes.why_unknown + '.';
  if (!writes.oldest)
    return "No Event records a write that was refused, or would be. Events usually expire after an "
           "hour.";
  return "Writes that were refused, or would be, since " + format_readable_time(*writes.oldest) +
         " (from Events, which expire and can be forged):";
}

}  // namespace tempo_admission::app
