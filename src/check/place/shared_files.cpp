#include "check/place/shared_files.hpp"

#include <algorithm>
#include <cstddef>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/policy/chosen_version.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::check {
namespace {

using EditName = std::tuple<std::string, Position, Position, std::string>;

EditName edit_name(const CheckResult& result, const ReportedFinding& found) {
  const Edit& first = *found.edits_in_file.front();
  std::string written;
  for (const auto& edit : found.edits_in_file) written += edit->replacement;
  return {file_of(result, found), first.begin, first.end, written};
}

// Two groups of one Tempo differ only in values that one of them overrides, which an edit
// leaves as they are. Their defaults may differ, too.
struct GroupEdits {
  const PlacedGroup& placed;
  std::set<std::string> tempo = {};
  std::set<EditName> edits = {};
};

GroupEdits edits_of_group(const PlacedGroup& placed) {
  GroupEdits editor{placed};
  if (std::ranges::count(placed.group->gaps, GapKind::patch, &Gap::kind) > 0)
    editor.tempo.insert("patched");
  for (const CheckResult& result : placed.results) {
    if (!result.tempo_version.empty())
      editor.tempo.insert(result.tempo_version_from == policy::VersionSource::unknown
                              ? "unknown"
                              : result.tempo_version);
    for (const ReportedFinding& found : result.findings)
      if (found.is_fixable()) editor.edits.insert(edit_name(result, found));
  }
  return editor;
}

// True if another Tempo reads the line, and does not make this edit.
bool conflicts_with(const GroupEdits& other, const EditName& edit, const ReportedFinding& found,
                    const GroupEdits& own) {
  const bool is_default = found.finding.what.code == code::configmap_defaults_lost.code;
  // Two releases of a chart may install one Tempo, and the edit of a key may start at any line.
  const bool is_of_chart = found.finding.what.code == code::values_ignored_key.code;
  const Position at = is_of_chart ? found.in_file.value_or(Position()) : std::get<1>(edit);
  const auto& lines = other.placed.group->lines;
  return (is_default || is_of_chart || other.tempo != own.tempo) && !other.edits.contains(edit) &&
         (!lines || lines->contains({std::get<0>(edit), at.line}));
}

void withhold_unshared_edits(std::vector<PlacedGroup>& groups) {
  std::vector<GroupEdits> editors;
  for (const PlacedGroup& one : groups) editors.push_back(edits_of_group(one));
  for (std::size_t i = 0; i < groups.size(); ++i) {
    for (CheckResult& result : groups[i].results) {
      for (ReportedFinding& found : result.findings) {
        if (!found.is_fixable()) continue;
        const auto objects = [&, edit = edit_name(result, found)](const GroupEdits& other) {
          return conflicts_with(other, edit, found, editors[i]);
        };
        if (std::ranges::none_of(editors, objects)) continue;
        found.finding.what.edits.clear();
        found.finding.what.no_edits_because =
            "another Tempo reads this too, and the edit is not right for it";
        found.edits_in_file.clear();
      }
    }
  }
}

void name_installations(const PlacedGroup& placed, ReportedFinding& found) {
  for (const discovery::Installation* one : placed.group->installations)
    if (found.installations.empty() || found.installations.back() != one->place.text())
      found.installations.push_back(one->place.text());
}

}  // namespace

std::vector<CheckResult> merge_group_results(std::vector<PlacedGroup> groups) {
  if (groups.size() == 1 && groups.front().group->installations.size() <= 1)
    return std::move(groups.front().results);
  withhold_unshared_edits(groups);
  std::set<const discovery::Installation*> all;
  for (const PlacedGroup& one : groups)
    all.insert(one.group->installations.begin(), one.group->installations.end());
  std::vector<CheckResult> results;
  using Name = std::tuple<std::string, Position, std::string, std::string, std::string, Severity>;
  std::map<Name, std::pair<std::size_t, std::size_t>> known;  // numbers of result and finding
  for (PlacedGroup& placed : groups) {
    for (CheckResult& own : placed.results) {
      auto findings = std::exchange(own.findings, {});
      CheckResult& result = results.emplace_back(std::move(own));
      for (ReportedFinding& found : findings) {
        const Diagnostic& what = found.finding.what;
        const auto [at, is_new] = known.try_emplace(
            {file_of(result, found), found.place().value_or(Position{result.line, 0}),
             found.finding.key, what.path, what.message, what.severity},
            results.size() - 1, result.findings.size());
        if (is_new)
          result.findings.push_back(std::move(found));
        else
          result.has_denial_listed_elsewhere |=
              at->second.first + 1 < results.size() && policy::denies(found.finding);
        if (all.size() > 1)
          name_installations(placed, results[at->second.first].findings[at->second.second]);
      }
      if (!findings.empty() && result.findings.empty()) results.pop_back();
    }
  }
  return results;
}

CheckResult merge_into_one_result(std::vector<PlacedGroup> groups) {
  CheckResult all = groups.front().results.front();
  for (const PlacedGroup& placed : groups) {
    const CheckResult& one = placed.results.front();
    if (one.tempo_version.empty()) continue;
    if (all.tempo_accepts != false && all.tempo_runs != false) {
      all.tempo_version = one.tempo_version;
      all.tempo_version_from = one.tempo_version_from;
      all.judged_as = one.judged_as;
    }
    all.is_partial = all.is_partial || one.is_partial;
    all.tempo_accepts = tempo::joint_answer(all.tempo_accepts, one.tempo_accepts);
    all.tempo_runs = tempo::joint_answer(all.tempo_runs, one.tempo_runs);
    all.loaded_by = all.loaded_by & one.loaded_by;
    if (one.upgraded_from && (!all.upgraded_from || one.upgraded_from < all.upgraded_from))
      all.upgraded_from = one.upgraded_from;
    if (!one.older_release.empty()) all.older_release = one.older_release;
  }
  all.findings.clear();
  for (CheckResult& one : merge_group_results(std::move(groups)))
    std::ranges::move(one.findings, std::back_inserter(all.findings));
  return all;
}

void hide_secret_values(CheckResult& result) {
  result.kind = "Secret";
  const auto hide = [](ReportedFinding& found) {
    policy::forget_values(found.finding.what);
    found.excerpt = {};
    found.edits_in_file.clear();
  };
  for_each_finding(result, hide);
}

}  // namespace tempo_admission::check
