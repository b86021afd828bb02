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

constexpr std::string_view old_but_blocking =
    "the base has this error too, but the webhook refuses this change until it is fixed";

void remove_all(std::string_view part, std::string& text) {
  if (part.empty()) return;
  for (auto at = text.find(part); at != text.npos; at = text.find(part, at))
    text.erase(at, part.size());
}

// What was not judged has no code, and its reason may name a line or a version.
std::string gap_identity(const NotJudgedObject& gap, std::string_view prefix_of_files) {
  std::string reason = gap.reason;
  remove_all(prefix_of_files, reason);
  std::erase_if(reason, is_digit);
  return gap.name + '\0' + gap.key + '\0' + reason;
}

// The places of the installations that have the finding; one empty place if it belongs to none.
std::vector<std::string> affected_installations(const CheckResult& result,
                                                const ReportedFinding& found) {
  if (!found.installations.empty()) return found.installations;
  return {result.tempo_version.empty() ? "" : result.installation};
}

}  // namespace

// A file that only one tree has may have been renamed, so all such files count as one.
std::string OldFindings::name_of(const std::string& file, Side side,
                                 std::initializer_list<std::string_view> words) const {
  std::string name = joined(words);
  remove_all(tree_.prefix(), name);
  const std::string path = tree_.name_of(file, side);
  const bool is_in_both = tree_.has(path, side == Side::base ? Side::today : Side::base);
  return name + '\0' + (is_in_both ? path : "");
}

std::string OldFindings::name_of(const CheckResult& result, const ReportedFinding& found,
                                 Side side) const {
  const Diagnostic& what = found.finding.what;
  return name_of(file_of(result, found), side,
                 {result.kind, result.namespace_name, result.name, found.finding.key,
                  policy::identity_across_states(what), what.severity == Severity::error ? "!" : "",
                  is_probe_that_must_fail(what.detail) ? "probe" : ""});
}

void OldFindings::add(const CheckReport& of_base) {
  for (const CheckResult& result : of_base.results)
    for (const ReportedFinding& found : result.findings)
      for (std::string& place : affected_installations(result, found))
        base_findings_[name_of(result, found, Side::base)].insert(std::move(place));
  for (const NotJudgedObject& gap : of_base.not_judged)
    base_findings_[name_of(gap.file, Side::base, {gap_identity(gap, tree_.prefix())})].insert("");
}

void OldFindings::follow(const std::vector<check::InstallationPair>& pairs,
                         check::PlacesByError refusals, check::PlacesByError improvements,
                         check::GuardedProbes probes) {
  probes_ = std::move(probes);
  improvements_ = std::move(improvements);
  refusals_ = std::move(refusals);
  for (const auto& [before, after] : pairs) {
    if (after == nullptr) continue;
    std::string& earlier = base_location_of_[after->installation.place.text()];
    if (before == nullptr) continue;
    earlier = before->installation.place.text();
    paired_base_locations_.insert(earlier);
  }
}

// A finding that belonged to no installation of today's excuses one of any.
bool OldFindings::take(const std::string& name, const std::string& installation) {
  const auto had = base_findings_.find(name);
  if (had == base_findings_.end()) return false;
  std::multiset<std::string>& places = had->second;
  const auto earlier = base_location_of_.find(installation);
  const bool is_followed = earlier != base_location_of_.end();
  auto place = is_followed ? places.find(earlier->second) : places.begin();
  if (place == places.end())
    place = std::ranges::find_if(
        places, [&](const auto& one) { return !paired_base_locations_.contains(one); });
  if (place == places.end()) return false;
  places.erase(place);
  return true;
}

// A finding that belongs to no installation of today's may be one of any.
bool OldFindings::is_among(const check::PlacesByError& errors, const Diagnostic& what,
                           const std::string& installation) const {
  const auto same = errors.find({what.code, what.tenant_name});
  if (same == errors.end() || what.severity != Severity::error) return false;
  return same->second.contains(installation) || !base_location_of_.contains(installation);
}

// Leaves the finding the installations for which it is new.
bool OldFindings::is_old(const CheckResult& result, ReportedFinding& found) {
  const std::string name = name_of(result, found, Side::today);
  std::vector<std::string> places = affected_installations(result, found);
  Diagnostic& what = found.finding.what;
  bool is_old_and_blocks = false;
  std::erase_if(places, [&](const std::string& place) {
    if (!take(name, place)) return false;
    const bool blocks = is_among(refusals_, what, place);
    is_old_and_blocks |= blocks;
    return !blocks;
  });
  if (is_old_and_blocks) start_hint_with(what, old_but_blocking);
  const auto is_improved = [&](const std::string& place) {
    return is_among(improvements_, what, place);
  };
  if (!places.empty() && std::ranges::all_of(places, is_improved)) {
    what.severity = Severity::warning;
    start_hint_with(what, policy::note_on_improvement);
  }
  if (!found.installations.empty()) found.installations = places;
  return places.empty();
}

// Only a new finding is raised, because pods with an old one cannot have been ready.
void OldFindings::escalate_if_failing_probe(const CheckResult& result,
                                            ReportedFinding& found) const {
  if (!is_probe_that_must_fail(found.finding.what.detail)) return;
  for (const std::string& place : affected_installations(result, found))
    if (const auto guarded = probes_.find(place); guarded != probes_.end()) {
      found.finding.what.severity = Severity::error;
      found.finding.mode = guarded->second;
    }
}

void OldFindings::leave_out(CheckReport& report) {
  for (CheckResult& result : std::exchange(report.results, {})) {
    std::vector<ReportedFinding> findings = std::exchange(result.findings, {});
    for (ReportedFinding& found : findings)
      if (!is_old(result, found)) result.findings.push_back(std::move(found));
    for (ReportedFinding& found : result.findings) escalate_if_failing_probe(result, found);
    count_ += findings.size() - result.findings.size();
    if (findings.empty() || !result.findings.empty()) report.results.push_back(std::move(result));
  }
  if (summarize(report).errors == 0)
    for (CheckResult& result : report.results) result.has_denial_listed_elsewhere = false;
  report.unselected.clear();  // a review of a change is about what it breaks
  if (gaps_ == Gaps::kept) return;
  count_ += std::erase_if(report.not_judged, [this](const NotJudgedObject& gap) {
    return take(name_of(gap.file, Side::today, {gap_identity(gap, tree_.prefix())}), "");
  });
}

}  // namespace tempo_admission::app
