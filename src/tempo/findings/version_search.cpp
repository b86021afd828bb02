#include "tempo/findings/version_search.hpp"

#include <algorithm>
#include <functional>
#include <optional>
#include <vector>

#include "tempo/findings/any_version.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/version.hpp"
#include "tempo_admission/tempo/version_notes.hpp"

namespace tempo_admission::tempo {
namespace {

constexpr Version oldest_recent_version = *(std::ranges::find(known_versions, default_version) - 2);

// The state of the search: what the checks so far have shown about each version.
struct VersionSearch {
  std::vector<Version> pending;  // the versions still to check, in ascending order
  Version oldest_listed;         // Findings of older versions are normally not listed.
  VersionSet loading = {};
  VersionSet refusing = {};
  bool may_run = false;  // Some version whose findings are listed may run the file.
  VersionSet lacking_fields = {};
  Misfit least_misfit = {};  // the best fit among the listed versions

  // Returns whether no version checked so far can run the file, and the version with this `result`
  // comes closer to running it.
  [[nodiscard]] bool fits_better_than_checked_versions(const FileResult& result) const {
    if (may_run || !result.tempo_runs) return false;
    return *result.tempo_runs || (result.is_complete && misfit_of(result) < least_misfit);
  }

  // Records `result`, and returns the pending versions that have the same findings as `version`.
  std::vector<Version> record_result(Version version, const FileResult& result) {
    const VersionNotes& notes = result.versions;
    const VersionSet same_verdict = notes.same_verdict | VersionSet::of(version);
    if (result.tempo_accepts == true) loading = loading | same_verdict;
    if (result.tempo_accepts == false) refusing = refusing | same_verdict;
    if (result.tempo_accepts) refusing = refusing | ~notes.knowing_all_fields;
    // A field that no version knows does not help to choose between versions.
    if (!notes.knowing_all_fields.empty())
      lacking_fields = lacking_fields | ~notes.knowing_all_fields;
    std::vector<Version> equivalent_versions;
    std::erase_if(pending, [&](Version other) {
      const bool is_same = other == version || notes.same_findings.contains(other);
      if (is_same && (other >= oldest_listed || version < oldest_listed))
        equivalent_versions.push_back(other);
      return is_same;
    });
    return equivalent_versions;
  }

  // Drops the pending versions that need no check. Returns how thoroughly to check the newest
  // remaining version, or nullopt if none remains.
  std::optional<Depth> choose_next_version_check(bool is_complete) {
    for (; !pending.empty(); pending.pop_back()) {
      if (pending.back() >= oldest_listed) return Depth::findings;
      const bool may_fit_better =
          !may_run && least_misfit.first > 1 && !lacking_fields.contains(pending.back());
      if ((refusing.contains(pending.back()) && !may_fit_better) || !is_complete) continue;
      if (!may_run) return Depth::findings;
      if (!loading.contains(pending.back())) return Depth::verdict;
    }
    return std::nullopt;
  }
};

}  // namespace

void search_versions(Version newest, const std::vector<Version>& others, FileResult& result,
                     const ReadAsVersion& read, const std::function<void()>& on_merged) {
  if (others.empty()) return;
  const bool may_be_any = others.size() + 1 == known_versions.size();
  VersionSearch search{others, may_be_any ? oldest_recent_version : known_versions.front()};
  search.pending.push_back(newest);
  const auto possible_versions = search.pending;
  const auto like_newest = search.record_result(newest, result);
  search.may_run = result.tempo_runs != false;
  search.least_misfit = misfit_of(result);
  std::optional<AnyVersion> findings;  // created once two results differ
  while (const auto depth = search.choose_next_version_check(result.is_complete)) {
    const Version version = search.pending.back();
    FileResult& older = read(version, *depth);
    const auto equivalent_versions = search.record_result(version, older);
    if (version < search.oldest_listed && !search.fits_better_than_checked_versions(older))
      continue;
    search.least_misfit = std::min(search.least_misfit, misfit_of(older));
    search.may_run |= older.tempo_runs != false;
    if (!findings) findings.emplace(like_newest, result);
    findings->add(equivalent_versions, older);
    on_merged();
  }
  if (findings) findings->finish();
  for (const Version version : possible_versions)
    if (search.loading.contains(version))
      result.loaded_by = result.loaded_by | VersionSet::of(version);
}

}  // namespace tempo_admission::tempo
