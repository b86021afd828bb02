#include "app/report/policy_tables.hpp"

#include <cstddef>
#include <set>
#include <string>
#include <vector>

#include "app/command.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/table.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/exceptions.hpp"
#include "tempo_admission/policy/reach.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t max_unmatched_rules_in_verdict = 5;

// Returns words such as " in the scanned namespaces" for a partial or failed scan, whose match
// counts may be too low. Returns "" for a complete scan of the cluster.
std::string partial_scan_qualifier(const ClusterReport& report) {
  if (!report.scan.failures.empty()) return " in what could be scanned";
  return report.is_partial() ? " in the scanned namespaces" : "";
}

std::string format_matched_object_counts(const policy::Reach& reach) {
  Lines parts;
  if (reach.services > 0) parts.push_back(counted(reach.services, "Service"));
  if (reach.config_maps > 0)
    parts.push_back((reach.tenants > 0 ? counted(reach.tenants, "tenant") + " in " : "") +
                    counted(reach.config_maps, "ConfigMap"));
  if (reach.secrets > 0) parts.push_back(counted(reach.secrets, "Secret"));
  if (reach.defaults > 0) parts.push_back("the defaults of " + counted(reach.defaults, "Tempo"));
  return joined(parts, ", and ");
}

std::set<std::string> exempt_namespaces_in_scan(const ReadyPolicy& ready,
                                                const ScanCommand& command) {
  if (scans_whole_cluster(command))
    return {ready.exempt_namespaces.begin(), ready.exempt_namespaces.end()};
  std::set<std::string> names;
  for (const std::string& name : command.namespaces)
    if (exempts_namespace(ready.policy, name)) names.insert(name);
  return names;
}

}  // namespace

void record_policy_exceptions(const ReadyPolicy& ready, const ScanCommand& command,
                              ClusterReport& report) {
  std::erase_if(report.scan.reach, [&](const policy::Reach& reach) {
    return report.is_partial() && reach.exception && reach.is_empty();
  });
  auto& exceptions = report.exceptions;
  for (const std::string& user : exempt_users(ready.policy))
    exceptions.push_back({"exempt user", user});
  for (const policy::Reach& reach : report.scan.reach)
    if (reach.exception) exceptions.push_back(*reach.exception);
  exceptions.insert(exceptions.end(), report.scan.suppressions.begin(),
                    report.scan.suppressions.end());
  report.has_custom_exceptions = !exceptions.empty();
  for (const std::string& name : exempt_namespaces_in_scan(ready, command)) {
    exceptions.push_back({"exempt namespace", name});
    report.has_custom_exceptions |=
        !is_one_of(name, {"kube-system", "kube-node-lease", command.policy.own_namespace});
  }
  for (policy::PolicyException& exception : exceptions) tempo::redact_urls(exception.reason);
}

Table exceptions_table(const ClusterReport& report) {
  Table rows{{"exception", "for", "until", "reason"}};
  for (const auto& [kind, subject, reason, until] : report.exceptions)
    rows.push_back(
        {std::string(kind), subject, until.empty() ? "-" : until, reason.empty() ? "-" : reason});
  return rows;
}

// The verdict already explains the first few rules that match nothing, so the table explains only
// the rest.
Table rule_matches_table(const ClusterReport& report) {
  Table rows{{"your rule or limit", "reaches" + partial_scan_qualifier(report)}};
  std::size_t unmatched_count = 0;
  for (const policy::Reach& reach : report.scan.reach) {
    std::string cell = format_matched_object_counts(reach);
    if (cell.empty()) cell = "nothing";
    if (!reach.no_match_reason.empty() && ++unmatched_count > max_unmatched_rules_in_verdict)
      cell += ": " + reach.no_match_reason;
    rows.push_back({reach.rule + (reach.limit.empty() ? "" : ": " + reach.limit), cell});
  }
  return rows;
}

Lines describe_unmatched_rules(const ClusterReport& report) {
  Lines lines;
  if (report.scan.namespaces.empty()) return lines;  // The verdict reports that no Tempo was found.
  std::size_t unmatched_count = 0;
  for (const policy::Reach& reach : report.scan.reach) {
    if (reach.no_match_reason.empty() || ++unmatched_count > max_unmatched_rules_in_verdict)
      continue;
    lines.push_back(
        (reach.limit.empty() ? "The rule " + reach.rule : "The limit " + in_quotes(reach.limit)) +
        (reach.is_empty() ? " reaches nothing" : " reaches only the defaults") +
        partial_scan_qualifier(report) + ": " + reach.no_match_reason +
        (reach.no_match_reason.ends_with('?') ? "" : "."));
  }
  if (unmatched_count > lines.size())
    lines.push_back("The table of your rules has " +
                    std::to_string(unmatched_count - lines.size()) + " more without effect.");
  return lines;
}

}  // namespace tempo_admission::app
