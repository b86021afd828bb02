#include "tempo_admission/check/result.hpp"

#include <algorithm>
#include <map>
#include <string>
#include <variant>
#include <vector>
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/policy/loss.hpp"

namespace tempo_admission::check {
namespace {

// An upgrade plan lists only the warnings that the upgrade brings, so no other may fail it.
bool counts_as_outage(const CheckResult& result, const ReportedFinding& reported) {
  return reported.finding.what.is_outage() && (reported.is_new || !result.upgraded_from);
}

}  // namespace

std::map<std::string, std::string> annotations_in(const std::vector<kube::PatchOp>& patch) {
  std::map<std::string, std::string> annotations;
  for (const kube::PatchOp& op : patch) {
    if (const auto* value = std::get_if<std::string>(&op.value))
      annotations.emplace(kube::last_token(op.path), *value);
    else
      annotations.merge(std::map(std::get<1>(op.value)));
  }
  return annotations;
}

bool keeps_tempo_from_starting(const Diagnostic& problem) {
  return problem.tempo_rejects || problem.tempo_fatal == Fatal::load ||
         problem.tempo_fatal == Fatal::start || problem.code == code::scan_missing_file.code;
}

bool prevents_restart(const ReportedFinding& reported) {
  const Diagnostic& problem = reported.finding.what;
  return problem.severity == Severity::error && keeps_tempo_from_starting(problem);
}

bool is_failing_probe(const Diagnostic& problem) {
  const bool is_exec_probe = problem.code == code::manifest_health_check.code &&
                             !is_warning_of_failed_start(problem.detail);
  return problem.impact == Impact::outage &&
         (is_probe_that_must_fail(problem.detail) || is_exec_probe);
}

bool predicts_unready_pods(const Diagnostic& problem) {
  return is_failing_probe(problem) ||
         (problem.impact == Impact::outage && is_warning_of_failed_start(problem.detail));
}

bool fails_new_pods(const ReportedFinding& reported) {
  return prevents_restart(reported) || is_failing_probe(reported.finding.what);
}

bool has_tempo_verdict(const CheckResult& result) {
  return result.is_upgraded || result.tempo_accepts == true ||
         std::ranges::any_of(result.findings, [](const ReportedFinding& reported) {
           return reported.finding.what.stops_tempo();
         });
}

Summary& Summary::operator+=(const CheckReport& report) {
  for (const CheckResult& result : report.results) *this += result;
  files += report.files;
  objects += report.objects;
  not_judged += report.not_judged.size();
  // If a report is produced in parts, one of them has the total of skipped files, so do not add.
  if (report.skipped.all() > 0) skipped = report.skipped;
  if (report.old) old = report.old;
  return *this;
}

Summary& Summary::operator+=(const CheckResult& result) {
  ++selected;
  is_preview = is_preview || result.is_preview;
  ++(result.allowed() ? allowed : denied);
  if (!result.patch.empty()) ++patched;
  suppressed += result.suppressed_count;
  if (has_tempo_verdict(result)) ++tempo_verdicts;
  for (const ReportedFinding& reported : result.findings) {
    if (policy::counts_as_loss(reported.finding.what)) ++losses;
    if (counts_as_outage(result, reported)) outage_codes.insert(reported.finding.what.code);
    const auto& omitted = reported.finding.omitted;
    if (!omitted) {
      ++(reported.finding.what.severity == Severity::error ? errors : warnings);
      continue;
    }
    errors += omitted->errors;
    warnings += omitted->warnings;
    is_cut = is_cut || omitted->is_cut;
  }
  return *this;
}

Summary summarize(const CheckReport& report) {
  return Summary() += report;
}

}  // namespace tempo_admission::check
