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

constexpr Version oldest_recent = *(std::ranges::find(known_versions, default_version) - 2);

// What the readings so far have shown.
struct VersionSearch {
  std::vector<Version> pending;  // ascending
  Version oldest_listed;         // findings of older ones are not listed as a rule
  VersionSet loading = {};
  VersionSet refusing = {};
  bool may_run = false;  // with a version whose findings are listed
  VersionSet lacking_fields = {};
  Misfit least_misfit = {};  // of those versions

  // Whether this reading gets further than all before it, of which none runs.
  [[nodiscard]] bool is_better_fit(const FileResult& result) const {
    if (may_run || !result.tempo_runs) return false;
    return *result.tempo_runs || (result.is_complete && misfit_of(result) < least_misfit);
  }

  // Notes what `result` shows, and returns the versions that it stands for.
  std::vector<Version> settle(Version version, const FileResult& result) {
    const VersionNotes& notes = result.versions;
    const VersionSet alike = notes.same_verdict | VersionSet::of(version);
    if (result.tempo_accepts == true) loading = loading | alike;
    if (result.tempo_accepts == false) refusing = refusing | alike;
    if (result.tempo_accepts) refusing = refusing | ~notes.knowing_all_fields;
    // A field that no version has says nothing about which one fits.
    if (!notes.knowing_all_fields.empty())
      lacking_fields = lacking_fields | ~notes.knowing_all_fields;
    std::vector<Version> same;
    std::erase_if(pending, [&](Version other) {
      const bool is_same = other == version || notes.same_findings.contains(other);
      if (is_same && (other >= oldest_listed || version < oldest_listed)) same.push_back(other);
      return is_same;
    });
    return same;
  }

  // Drops the versions that need no reading. Returns the depth for the last one that is left.
  std::optional<Depth> next(bool is_complete) {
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
                     const ReadAsVersion& read, const std::function<void()>& on_taken) {
  if (others.empty()) return;
  const bool may_be_any = others.size() + 1 == known_versions.size();
  VersionSearch search{others, may_be_any ? oldest_recent : known_versions.front()};
  search.pending.push_back(newest);
  const auto possible = search.pending;
  const auto like_newest = search.settle(newest, result);
  search.may_run = result.tempo_runs != false;
  search.least_misfit = misfit_of(result);
  std::optional<AnyVersion> findings;  // once two results differ
  while (const auto depth = search.next(result.is_complete)) {
    const Version version = search.pending.back();
    FileResult& older = read(version, *depth);
    const auto same = search.settle(version, older);
    if (version < search.oldest_listed && !search.is_better_fit(older)) continue;
    search.least_misfit = std::min(search.least_misfit, misfit_of(older));
    search.may_run |= older.tempo_runs != false;
    if (!findings) findings.emplace(like_newest, result);
    findings->add(same, older);
    on_taken();
  }
  if (findings) findings->finish();
  for (const Version one : possible)
    if (search.loading.contains(one)) result.loaded_by = result.loaded_by | VersionSet::of(one);
}

}  // namespace tempo_admission::tempo
