#include "tempo/findings/any_version.hpp"

#include <algorithm>
#include <compare>
#include <set>
#include <string_view>
#include <utility>
#include <vector>

#include "tempo_admission/catalog/findings.hpp"

namespace tempo_admission::tempo {
namespace {

std::string effect_of(const Diagnostic& what, std::size_t versions) {
  const bool is_one = versions == 1;
  if (what.tempo_rejects) return is_one ? " refuses this: " : " refuse this: ";
  if (what.stops_tempo()) return is_one ? " crashes on this: " : " crash on this: ";
  return ": ";
}

// Of codes that only another version reports: a policy may make errors of them.
void add_unlisted(const std::vector<UnlistedFinding>& from, std::vector<UnlistedFinding>& to) {
  std::set<std::string_view> known;
  for (const auto& finding : to) known.insert(finding.code);
  for (const auto& finding : from)
    if (!known.contains(finding.code)) to.push_back(finding);
}

void withdraw_edits(Diagnostic& what) {
  if (what.edits.empty()) return;
  what.edits.clear();
  what.no_edits_because = "another version may refuse the result; set --tempo-version";
}

// Versions read a field in different places, so the hint is that of the version which the file fits
// best. If two fit alike, the reader has to choose.
void merge_hint(Diagnostic& kept, const Diagnostic& older, Version version,
                std::strong_ordering misfit) {
  if (kept.code != code::config_unknown_field.code || kept.message != older.message) return;
  if (std::is_lt(misfit)) {
    kept.hint = older.hint;
    kept.hint_paths = older.hint_paths;
    kept.edits = older.edits;
    kept.correction = older.correction;
  } else if (std::is_eq(misfit) && !kept.hint_paths.empty() && !older.hint_paths.empty() &&
             std::ranges::find_first_of(kept.hint_paths, older.hint_paths) ==
                 kept.hint_paths.end()) {
    kept.hint += "; in Tempo " + std::string(to_string(version)) + ", " + older.hint;
    kept.hint_paths.insert(kept.hint_paths.end(), older.hint_paths.begin(), older.hint_paths.end());
  }
}

}  // namespace

Misfit misfit_of(const FileResult& result) {
  Misfit misfit{std::ranges::count_if(result.unlisted, &UnlistedFinding::stops_tempo), 0};
  for (const Diagnostic& what : result.diagnostics) {
    if (!what.stops_tempo()) continue;
    ++misfit.first;
    misfit.second -= std::ranges::count(what.path, '.');
  }
  return misfit;
}

AnyVersion::AnyVersion(const std::vector<Version>& newest, FileResult& result) : combined_(result) {
  take_diagnostics(newest, combined_);
}

void AnyVersion::add(const std::vector<Version>& versions, FileResult& result) {
  combined_.tempo_accepts = agreed_answer(combined_.tempo_accepts, result.tempo_accepts);
  combined_.tempo_runs = agreed_answer(combined_.tempo_runs, result.tempo_runs);
  combined_.is_complete = combined_.is_complete && result.is_complete;
  take_diagnostics(versions, result);
  add_unlisted(result.unlisted, combined_.unlisted);
}

AnyVersion::Entry& AnyVersion::entry_for(Diagnostic&& what, Version version,
                                         std::strong_ordering misfit) {
  const auto known = by_location_.find({what.position, what.path});
  if (known != by_location_.end())
    for (Entry* entry : known->second)
      if (entry->what.code == what.code) {
        merge_hint(entry->what, what, version, misfit);
        return *entry;
      }
  Entry& entry = entries_.emplace_back(Entry{std::move(what)});
  by_location_.try_emplace(known, {entry.what.position, entry.what.path})->second.push_back(&entry);
  return entry;
}

void AnyVersion::take_diagnostics(const std::vector<Version>& versions, FileResult& result) {
  versions_.insert(versions_.end(), versions.rbegin(), versions.rend());
  if (result.tempo_runs == false) stopping_versions_ += versions.size();
  const Misfit misfit = misfit_of(result);
  const auto against_best = least_misfit_ && result.is_complete ? misfit <=> *least_misfit_
                                                                : std::strong_ordering::greater;
  if (!least_misfit_ || std::is_lt(against_best)) {
    least_misfit_ = misfit;
    best_ = versions.back();
  }
  Versions these;
  for (const Version version : versions) these.set(static_cast<std::size_t>(version));
  for (Diagnostic& what : std::exchange(result.diagnostics, {})) {
    entry_for(std::move(what), versions.back(), against_best).versions |= these;
  }
}

// "Tempo 2.9 and 2.10 refuse this: ".
std::string AnyVersion::prefix_of(const Entry& entry) {
  std::vector<Version> versions;
  for (std::size_t i = 0; i < entry.versions.size(); ++i)
    if (entry.versions[i]) versions.push_back(static_cast<Version>(i));
  return "Tempo " + list_of(versions) + effect_of(entry.what, versions.size());
}

// If no version runs with the file, an entry that the best one lacks is left without a code.
void AnyVersion::settle(Entry& entry, bool is_stopped_by_all) const {
  auto& what = entry.what;
  const bool is_ours = what.severity == Severity::error && !what.stops_tempo();  // no version's
  if (is_stopped_by_all && !is_ours) {
    if (!entry.versions[static_cast<std::size_t>(best_)]) return what.code.clear();
    if (what.stops_tempo()) return;
  }
  if (is_ours || (entry.versions.count() == versions_.size() && !what.stops_tempo())) return;
  what.message.insert(0, prefix_of(entry));
  what.is_of_some_versions = true;
  lower_to_warning(what);
  doubt_outage(what);
  withdraw_edits(what);
}

void AnyVersion::finish() {
  const bool is_stopped_by_all = stopping_versions_ == versions_.size();
  std::vector<Entry*> kept;
  for (auto& entry : entries_) {
    settle(entry, is_stopped_by_all);
    if (!entry.what.code.empty()) kept.push_back(&entry);
  }
  std::ranges::stable_sort(kept, {}, [](const Entry* entry) { return entry->what.position; });
  combined_.diagnostics.reserve(kept.size());
  for (Entry* entry : kept) combined_.diagnostics.push_back(std::move(entry->what));
  if (is_stopped_by_all) return;
  for (auto& finding : combined_.unlisted)
    if (finding.stops_tempo()) lower_to_warning(finding);
}

}  // namespace tempo_admission::tempo
