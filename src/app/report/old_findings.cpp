#include "app/report/old_findings.hpp"

#include <algorithm>
#include <initializer_list>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "app/report/report.hpp"
#include "tempo_admission/base/ascii.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/failing_probes.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/finding_identity.hpp"

namespace tempo_admission::app {
namespace {

constexpr std::string_view old_but_blocking_hint =
    "the base has this error too, but the webhook refuses this change until it is fixed";

void remove_all(std::string_view part, std::string& text) {
  if (part.empty()) return;
  for (auto at = text.find(part); at != text.npos; at = text.find(part, at))
    text.erase(at, part.size());
}

// Returns a key that identifies a notice about an input that could not be checked. Such a notice
// has no code, so its reason is used, without digits: those may be a line number or a version.
std::string unchecked_input_match_key(const NotJudgedObject& gap, std::string_view file_prefix) {
  std::string reason = gap.reason;
  remove_all(file_prefix, reason);
  std::erase_if(reason, is_digit);
  return gap.name + '\0' + gap.key + '\0' + reason;
}

// Returns the locations of the installations that have the finding, or one empty string if it
// belongs to none.
std::vector<std::string> affected_installations(const CheckResult& result,
                                                const ReportedFinding& reported) {
  if (!reported.installations.empty()) return reported.installations;
  return {result.tempo_version.empty() ? "" : result.installation};
}

// Outages have keys of their own, so that a warning is new if the change makes it an outage.
std::string as_outage(const std::string& key) {
  return key + '\0' + "outage";
}

}  // namespace

// Builds the key that matches a finding from before the change with one from after it. The file's
// path is part of the key only if the file exists on both sides, because it may have been renamed.
std::string OldFindings::finding_match_key(const std::string& file, Side side,
                                           std::initializer_list<std::string_view> parts) const {
  std::string key = joined(parts);
  remove_all(tree_.prefix(), key);
  const std::string path = tree_.name_of(file, side);
  const bool is_in_both = tree_.has(path, side == Side::base ? Side::today : Side::base);
  return key + '\0' + (is_in_both ? path : "");
}

std::string OldFindings::finding_match_key(const CheckResult& result,
                                           const ReportedFinding& reported, Side side) const {
  const Diagnostic& diagnostic = reported.finding.what;
  return finding_match_key(file_of(result, reported), side,
                           {result.kind, result.namespace_name, result.name, reported.finding.key,
                            policy::identity_across_states(diagnostic),
                            diagnostic.severity == Severity::error ? "!" : "",
                            is_probe_that_must_fail(diagnostic.detail) ? "probe" : ""});
}

void OldFindings::add(const CheckReport& base_report) {
  for (const CheckResult& result : base_report.results)
    for (const ReportedFinding& reported : result.findings) {
      std::string key = finding_match_key(result, reported, Side::base);
      if (reported.finding.what.is_outage()) key = as_outage(key);
      for (std::string& location : affected_installations(result, reported))
        base_findings_[key].insert(std::move(location));
    }
  for (const NotJudgedObject& gap : base_report.not_judged)
    base_findings_[finding_match_key(gap.file, Side::base,
                                     {unchecked_input_match_key(gap, tree_.prefix())})]
        .insert("");
}

void OldFindings::follow(const std::vector<check::InstallationPair>& pairs,
                         check::PlacesByError refusals, check::PlacesByError improvements,
                         check::GuardedProbes probes) {
  probes_ = std::move(probes);
  improvements_ = std::move(improvements);
  refusals_ = std::move(refusals);
  for (const auto& [before, after] : pairs) {
    if (after == nullptr) continue;
    std::string& base_location = base_location_of_[after->installation.place.text()];
    if (before == nullptr) continue;
    base_location = before->installation.place.text();
    paired_base_locations_.insert(base_location);
  }
}

// Removes one matching finding of the base, and returns whether there was one. It normally must
// come from the same installation. If a base finding's installation was removed, or it had none,
// the finding matches in any installation.
bool OldFindings::remove_matching_base_finding(const std::string& key,
                                               const std::string& installation) {
  const auto base_entry = base_findings_.find(key);
  if (base_entry == base_findings_.end()) return false;
  std::multiset<std::string>& locations = base_entry->second;
  const auto base_location = base_location_of_.find(installation);
  const bool is_current_installation = base_location != base_location_of_.end();
  auto location =
      is_current_installation ? locations.find(base_location->second) : locations.begin();
  if (location == locations.end())
    location = std::ranges::find_if(locations, [&](const auto& candidate) {
      return !paired_base_locations_.contains(candidate);
    });
  if (location == locations.end()) return false;
  locations.erase(location);
  return true;
}

// Returns whether `errors` lists this error for `installation`. If that is not one of the current
// installations, an entry for any installation matches.
bool OldFindings::is_error_listed_for_installation(const check::PlacesByError& errors,
                                                   const Diagnostic& diagnostic,
                                                   const std::string& installation) const {
  const auto match = errors.find({diagnostic.code, diagnostic.tenant_name});
  if (match == errors.end() || diagnostic.severity != Severity::error) return false;
  return match->second.contains(installation) || !base_location_of_.contains(installation);
}

// Returns whether the finding can be dropped as old. Otherwise narrows `reported.installations` to
// those in which it is new or still blocks the change, and adjusts its hint and severity.
bool OldFindings::is_old(const CheckResult& result, ReportedFinding& reported) {
  const std::string key = finding_match_key(result, reported, Side::today);
  std::vector<std::string> locations = affected_installations(result, reported);
  Diagnostic& diagnostic = reported.finding.what;
  bool is_old_and_blocks = false;
  std::erase_if(locations, [&](const std::string& location) {
    const bool is_in_base =
        (!diagnostic.is_outage() && remove_matching_base_finding(key, location)) ||
        remove_matching_base_finding(as_outage(key), location);
    if (!is_in_base) return false;
    const bool blocks = is_error_listed_for_installation(refusals_, diagnostic, location);
    is_old_and_blocks |= blocks;
    return !blocks;
  });
  if (is_old_and_blocks) start_hint_with(diagnostic, old_but_blocking_hint);
  const auto is_improved = [&](const std::string& location) {
    return is_error_listed_for_installation(improvements_, diagnostic, location);
  };
  if (!locations.empty() && std::ranges::all_of(locations, is_improved)) {
    diagnostic.severity = Severity::warning;
    start_hint_with(diagnostic, policy::note_on_improvement);
  }
  if (!reported.installations.empty()) reported.installations = locations;
  return locations.empty();
}

// Raises a warning about a kubelet probe that can never succeed to an error. Call this only for new
// findings: if the probe already failed before the change, the pods cannot have been ready anyway.
void OldFindings::raise_failing_kubelet_probe_to_error(const CheckResult& result,
                                                       ReportedFinding& reported) const {
  if (!is_probe_that_must_fail(reported.finding.what.detail)) return;
  for (const std::string& location : affected_installations(result, reported))
    if (const auto guarded = probes_.find(location); guarded != probes_.end()) {
      reported.finding.what.severity = Severity::error;
      reported.finding.mode = guarded->second;
    }
}

void OldFindings::leave_out(CheckReport& report) {
  for (CheckResult& result : std::exchange(report.results, {})) {
    std::vector<ReportedFinding> findings = std::exchange(result.findings, {});
    for (ReportedFinding& reported : findings)
      if (!is_old(result, reported)) result.findings.push_back(std::move(reported));
    for (ReportedFinding& reported : result.findings)
      raise_failing_kubelet_probe_to_error(result, reported);
    count_ += findings.size() - result.findings.size();
    if (findings.empty() || !result.findings.empty()) report.results.push_back(std::move(result));
  }
  if (summarize(report).errors == 0)
    for (CheckResult& result : report.results) result.has_denial_listed_elsewhere = false;
  report.unselected.clear();  // these notices are not about the change
  if (gaps_ == Gaps::kept) return;
  count_ += std::erase_if(report.not_judged, [this](const NotJudgedObject& gap) {
    return remove_matching_base_finding(
        finding_match_key(gap.file, Side::today, {unchecked_input_match_key(gap, tree_.prefix())}),
        "");
  });
}

}  // namespace tempo_admission::app
