#include "app/report/verdict.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/installed/webhook_probe.hpp"
#include "app/installed/webhook_state.hpp"
#include "app/policy_source.hpp"
#include "app/report/cluster_report.hpp"
#include "app/report/policy_tables.hpp"
#include "app/report/report.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::size_t max_names_in_reason = 3;

// The reasons for a verdict, grouped by their effect on the answer.
struct VerdictReasons {
  Lines problems;
  Lines outages;
  Lines unknowns;
  Lines good;
};

// Returns the most serious problem of the namespace itself, or "" if it has none. The state of the
// webhook and the completeness of the scan are not considered.
std::string find_namespace_problem(const check::EnforcementReadiness& row) {
  if (row.is_exempt) return {};
  if (row.cannot_restart) return "Tempo cannot restart";
  if (row.runs_webhook) return "the webhook does not check its own namespace";
  if (row.has_unsent_rule) return "some writes bypass the webhook";
  if (!row.wrongly_scraped.empty())
    return "scrapes of " +
           first_few(Lines(row.wrongly_scraped.begin(), row.wrongly_scraped.end()), 1);
  if (!row.blocked.empty()) return "edits would be refused";
  if (!row.audited.empty()) return "an audited rule or limit is violated";
  if (row.errors > 0)
    return at_least_if(row.is_cut) + counted(row.errors, "stored error") + " to fix";
  return row.unguarded.empty() ? "" : "an object is not guarded";
}

// Adds the reason for a scan whose policy is not the installed one, which leaves the verdict
// unknown. The message speaks only of stored objects, because a scan cannot test the rules that
// apply only to edits.
void add_policy_not_installed_reason(VerdictReasons& reasons) {
  reasons.unknowns.emplace(reasons.unknowns.begin(),
                           reasons.problems.empty()
                               ? "Nothing stored violates this policy. It is not installed yet."
                               : "This policy is not installed yet.");
}

void add_webhook_reasons(const ClusterReport& report, VerdictReasons& reasons) {
  if (report.scan.policy.installed == check::UsedPolicy::Installed::none) {
    reasons.problems.emplace_back("No webhook is registered. Install or upgrade its release.");
    return;
  }
  if (!report.webhook) {
    reasons.unknowns.emplace_back(
        report.has_explicit_policy
            ? "The webhook was not tested. Scan with --policy installed to test it."
            : "You may not read the installed webhook, so the scan used the built-in policy. Give "
              "--policy with your policy file or your Helm values.");
    return;
  }
  const WebhookState& webhook = *report.webhook;
  switch (webhook.probe.status) {
    case ProbeResult::Status::answered:
      reasons.good.push_back(probe_line(webhook));
      break;
    case ProbeResult::Status::unanswered:
      reasons.problems.push_back(probe_line(webhook));
      break;
    case ProbeResult::Status::not_tested:
      reasons.unknowns.push_back(probe_line(webhook));
  }
  std::ranges::move(problems_of(webhook), std::back_inserter(reasons.problems));
  if (report.scan.namespaces.empty() && !report.scan.policy.unsent.empty())
    reasons.problems.emplace_back("Some writes bypass the webhook.");
  if (!webhook.unsent.is_complete)
    reasons.unknowns.emplace_back(
        "A webhook configuration cannot be listed, so some writes may bypass the webhook.");
}

void add_namespace_problems(const check::ScanResults& scan, VerdictReasons& reasons) {
  std::map<std::string, Lines> namespaces_by_problem;
  for (const auto& [name, row] : scan.namespaces)
    if (const std::string problem = find_namespace_problem(row);
        !problem.empty() && !row.cannot_restart)
      namespaces_by_problem[problem].push_back(name);
  std::size_t problem_count = 0;
  std::size_t omitted_namespaces = 0;
  for (const auto& [problem, names] : namespaces_by_problem) {
    if (++problem_count > max_names_in_reason)
      omitted_namespaces += names.size();
    else
      reasons.problems.push_back("Not ready in " + first_few(names, max_names_in_reason) + ": " +
                                 problem + '.');
  }
  if (omitted_namespaces > 0)
    reasons.problems.push_back("Not ready in " + counted(omitted_namespaces, "more namespace") +
                               '.');
}

// Describes the namespaces and workloads that were not checked. These gaps may be intended, so they
// do not change the answer.
Lines describe_unchecked_namespaces_and_workloads(const ClusterReport& report) {
  Lines lines;
  if (report.is_partial())
    lines.push_back("Only " + first_few(report.scope, 2 * max_names_in_reason) +
                    (report.scope.size() == 1 ? " was" : " were") +
                    " scanned, so this says nothing of the rest of the cluster.");
  if (report.webhook && !report.webhook->unsent.missing_webhooks.empty())
    lines.push_back("Some objects are not checked, because their webhooks are missing: " +
                    first_few(report.webhook->unsent.missing_webhooks, 1) +
                    ". Upgrade the release to register them.");
  for (const auto& [reason, names] : report.scan.unchecked_releases)
    lines.push_back(std::string("A refusal can leave ") +
                    (names.size() == 1 ? "the Helm release " : "each of the Helm releases ") +
                    first_few(Lines(names.begin(), names.end()), max_names_in_reason) +
                    " half applied. It is not checked as a whole, because " + reason + '.');
  return lines;
}

std::string object_title_or_file(const CheckResult& result, const ReportedFinding& reported) {
  return result.written == Written::object ? title_of(result) : file_of(result, reported);
}

void add_namespace_reasons(const ClusterReport& report, VerdictReasons& reasons) {
  const check::ScanResults& scan = report.scan;
  add_namespace_problems(scan, reasons);
  bool are_all_ready = true;
  bool is_any_exempt = false;
  std::size_t unread_secrets = 0;
  for (const auto& [name, row] : scan.namespaces) {
    are_all_ready &= row.is_exempt || is_ready_to_enforce(row);
    is_any_exempt |= row.is_exempt;
    unread_secrets += row.unread_secrets.size();
  }
  if (!scan.failures.empty())
    reasons.unknowns.emplace_back("The scan is incomplete.");
  else if (scan.namespaces.empty())
    reasons.good.emplace_back("The scan found no object of Tempo.");
  else if (are_all_ready && reasons.outages.empty())
    reasons.good.push_back(std::string(report.is_partial() ? "Every scanned" : "Every") +
                           " namespace is ready" + (is_any_exempt ? " or exempt." : "."));
  if (unread_secrets > 0)
    reasons.good.push_back("The scan did not read " + counted(unread_secrets, "Secret") +
                           " with a tempo.yaml, which a rule checks when it is written.");
}

}  // namespace

bool webhook_enforces_all_rules(const ClusterReport& report) {
  const auto is_enforced = [](const auto& entry) {
    const check::EnforcementReadiness& row = entry.second;
    return row.is_exempt || (row.mode == policy::Mode::enforce && row.audited.empty());
  };
  return report.webhook && report.webhook->mode == policy::Mode::enforce &&
         report.webhook->audited_rules.empty() &&
         std::ranges::all_of(report.scan.namespaces, is_enforced);
}

std::string_view Verdict::answer_label() const {
  if (answer == Answer::unknown) return "Not known";
  return answer == Answer::yes ? "Yes" : "No";
}

Verdict verdict_of(const ClusterReport& report) {
  VerdictReasons reasons;
  if (const Lines obstacles = obstacles_to_restart(report.scan.report); !obstacles.empty())
    reasons.problems.push_back(cannot_restart_line(obstacles));
  add_webhook_reasons(report, reasons);
  Outages outages;
  outages.add(report.scan.report);
  reasons.outages = outages.lines();
  add_namespace_reasons(report, reasons);
  if (report.scan.policy.installed == check::UsedPolicy::Installed::differs)
    add_policy_not_installed_reason(reasons);
  Lines coverage_gaps = describe_unchecked_namespaces_and_workloads(report);

  // Several clusters may share a policy, so a rule that matches nothing here does not change the
  // answer.
  Lines unmatched_rules = describe_unmatched_rules(report);

  const bool is_enforcing = webhook_enforces_all_rules(report);
  Verdict verdict{is_enforcing ? "Is all well?" : "May I enforce?"};
  if (!reasons.problems.empty() || (is_enforcing && !reasons.outages.empty()))
    verdict.answer = Verdict::Answer::no;
  else if (reasons.unknowns.empty())
    verdict.answer = Verdict::Answer::yes;
  for (Lines* group : {&reasons.problems, &reasons.outages, &reasons.unknowns, &reasons.good,
                       &coverage_gaps, &unmatched_rules})
    std::ranges::move(*group, std::back_inserter(verdict.reasons));
  return verdict;
}

std::string why_not_ready(const check::EnforcementReadiness& row) {
  if (std::string problem = find_namespace_problem(row); !problem.empty() || row.is_exempt)
    return problem;
  if (row.is_webhook_unresponsive) return "the webhook does not answer";
  return row.is_complete ? "" : "the scan is incomplete";
}

bool is_ready_to_enforce(const check::EnforcementReadiness& row) {
  return !row.is_exempt && !row.has_other_policy && why_not_ready(row).empty();
}

Lines obstacles_to_restart(const check::CheckReport& report) {
  Lines obstacles;
  for (const CheckResult& result : report.results) {
    const auto found = std::ranges::find_if(result.findings, check::fails_new_pods);
    if (found == result.findings.end()) continue;
    std::string name = object_title_or_file(result, *found);
    if (obstacles.empty() || obstacles.back() != name) obstacles.push_back(std::move(name));
  }
  return obstacles;
}

void Outages::add(const check::CheckReport& report) {
  for (const CheckResult& result : report.results) {
    std::map<std::string, std::vector<const ReportedFinding*>> by_code;
    // Skip the files that Tempo cannot load. Running pods keep the last valid version of such a
    // file, so its findings do not cause an outage.
    std::set<std::string_view> unloaded_keys;
    for (const ReportedFinding& reported : result.findings)
      if (check::prevents_restart(reported)) unloaded_keys.insert(reported.finding.key);
    for (const ReportedFinding& reported : result.findings)
      if (reported.finding.what.impact == Impact::outage && !check::fails_new_pods(reported) &&
          !unloaded_keys.contains(reported.finding.key))
        by_code[reported.finding.what.code].push_back(&reported);
    for (const auto& [finding_code, same_code] : by_code)
      causes_.push_back("Outage in " + object_title_or_file(result, *same_code.front()) + ": " +
                        policy::message_with_tenant(same_code.front()->finding.what) +
                        (same_code.size() > 1
                             ? " (and " + std::to_string(same_code.size() - 1) + " more like it)."
                             : "."));
  }
}

Lines Outages::lines() const {
  Lines lines = causes_;
  if (lines.size() <= max_names_in_reason) return lines;
  lines.resize(max_names_in_reason);
  lines.push_back("The findings have " +
                  counted(causes_.size() - max_names_in_reason, "more outage") + '.');
  return lines;
}

std::string cannot_restart_line(const Lines& obstacles) {
  return "Tempo cannot restart with " + first_few(obstacles, max_names_in_reason) +
         ". Fix that first.";
}

}  // namespace tempo_admission::app
