#include "app/report/policy_difference.hpp"

#include <algorithm>
#include <cstddef>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "app/policy_source.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {
namespace {

using AnnotationsByService = decltype(check::PolicyOutcome::annotations);

AnnotationsByService annotations_in_mode(const check::PolicyOutcome& outcome, policy::Mode mode) {
  if (mode != policy::Mode::enforce) return {};
  AnnotationsByService annotations = outcome.annotations;
  std::erase_if(annotations, [](const auto& entry) { return entry.second.empty(); });
  return annotations;
}

std::size_t count_differing_services(AnnotationsByService before,
                                     const AnnotationsByService& after) {
  std::size_t count = 0;
  for (const auto& [service, annotations] : after) {
    const auto earlier = before.extract(service);
    if (earlier.empty() || earlier.mapped() != annotations) ++count;
  }
  return count + before.size();
}

bool is_error(const check::ReportedFinding& reported) {
  return reported.finding.what.severity == Severity::error;
}

// The warning that a backup cannot be restored refers to the object's errors, so it makes no sense
// if none is listed.
void drop_restore_warning_without_error(check::CheckResult& result) {
  if (std::ranges::any_of(result.findings, is_error)) return;
  std::erase_if(result.findings, [](const check::ReportedFinding& reported) {
    return reported.finding.what.code == code::scan_not_restorable.code;
  });
}

// HTML and Markdown reports also list violations as the reasons of blocked edits.
void drop_blocked_edits_without_finding(check::CheckResult& result) {
  std::set<std::pair<std::string_view, std::string_view>> listed;
  for (const check::ReportedFinding& reported : result.findings)
    listed.emplace(reported.finding.what.code, reported.finding.what.path);
  const auto is_unlisted = [&](const check::BlockedEdit& edit) {
    return !listed.contains({edit.reason.code, edit.reason.path});
  };
  std::erase_if(result.blocked_edits, is_unlisted);
  std::erase_if(result.audited_edits, is_unlisted);
}

}  // namespace

std::string PolicyDifference::headline() const {
  return "Compared with the installed policy: " + counted(added, "new violation") + ", " +
         std::to_string(shared.size()) + " shared, " + std::to_string(resolved) + " resolved.";
}

Lines PolicyDifference::details() const {
  Lines lines{counted(changed_services, "Service") + " would get different annotations."};
  if (!shared.empty())
    lines.emplace_back(
        "A shared violation exists under both policies, and counts for the verdict and the exit "
        "code. To list them, scan with --policy installed.");
  if (is_cut)
    lines.emplace_back("An object has too many errors to compare, so these numbers may be wrong.");
  return lines;
}

PolicyDifference compare_outcomes(const check::PolicyOutcome& installed,
                                  const check::PolicyOutcome& proposed, WebhookModes modes) {
  // A webhook that stays in audit mode must not hide what will change once it enforces.
  if (modes.installed == modes.proposed) modes = {policy::Mode::enforce, policy::Mode::enforce};
  PolicyDifference difference;
  difference.resolved = installed.violations.size();
  for (const auto& [violation, mode] : proposed.violations) {
    const auto earlier = installed.violations.find(violation);
    if (earlier == installed.violations.end()) continue;
    --difference.resolved;
    if (std::min(mode, modes.proposed) <= std::min(earlier->second, modes.installed))
      difference.shared.insert(violation);
  }
  difference.added = proposed.violations.size() - difference.shared.size();
  difference.changed_services =
      count_differing_services(annotations_in_mode(installed, modes.installed),
                               annotations_in_mode(proposed, modes.proposed));
  difference.is_cut = installed.is_cut || proposed.is_cut;
  return difference;
}

void leave_out_shared_violations(const PolicyDifference& difference, check::CheckReport& report) {
  for (check::CheckResult& result : report.results) {
    const bool is_denied = !result.allowed();
    const std::size_t count = result.findings.size();
    std::erase_if(result.findings, [&](const check::ReportedFinding& reported) {
      return is_error(reported) && !fails_new_pods(reported) &&
             difference.shared.contains(violation_of(result, reported.finding));
    });
    if (result.findings.size() == count) continue;
    drop_restore_warning_without_error(result);
    drop_blocked_edits_without_finding(result);
    result.has_denial_listed_elsewhere = is_denied;
    report.old = report.old.value_or(0) + count - result.findings.size();
  }
}

}  // namespace tempo_admission::app
