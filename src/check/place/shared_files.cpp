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
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::check {
namespace {

using EditIdentity = std::tuple<std::string, Position, Position, std::string>;

EditIdentity edit_identity(const CheckResult& result, const ReportedFinding& reported) {
  const Edit& first = *reported.edits_in_file.front();
  std::string replacements;
  for (const auto& edit : reported.edits_in_file) replacements += edit->replacement;
  return {file_of(result, reported), first.begin, first.end, replacements};
}

// The edits that one group of installations proposes, and the Tempo versions that it runs. An edit
// is usually right for every group with the same versions. Such groups differ only in their
// defaults and in overridden values, and edits change neither.
struct GroupEdits {
  const SourceMappedGroup& placed;
  std::set<std::string> versions = {};
  std::set<EditIdentity> edits = {};
};

GroupEdits collect_group_edits(const SourceMappedGroup& placed) {
  GroupEdits group_edits{placed};
  if (std::ranges::count(placed.group->gaps, GapKind::patch, &Gap::kind) > 0)
    group_edits.versions.insert("patched");
  for (const CheckResult& result : placed.results) {
    if (!result.tempo_version.empty())
      group_edits.versions.insert(result.tempo_version_from == policy::VersionSource::unknown
                                      ? "unknown"
                                      : result.tempo_version);
    for (const ReportedFinding& reported : result.findings)
      if (reported.is_fixable()) group_edits.edits.insert(edit_identity(result, reported));
  }
  return group_edits;
}

// Returns true if the `proposer` group's edit could be wrong for the installations of `other`. That
// is the case if they read the edited line, may need a different fix, and do not propose the same
// edit.
bool conflicts_with(const GroupEdits& other, const EditIdentity& edit,
                    const ReportedFinding& reported, const GroupEdits& proposer) {
  const bool is_default = reported.finding.what.code == code::configmap_defaults_lost.code;
  // The right name of a Helm key depends on the chart release, even for equal Tempo versions. An
  // edit that moves a key may start on any line, so the finding's line is checked instead.
  const bool is_chart_key = reported.finding.what.code == code::values_ignored_key.code;
  const Position position =
      is_chart_key ? reported.in_file.value_or(Position()) : std::get<1>(edit);
  const auto& lines = other.placed.group->lines;
  return (is_default || is_chart_key || other.versions != proposer.versions) &&
         !other.edits.contains(edit) &&
         (!lines || lines->contains({std::get<0>(edit), position.line}));
}

void remove_conflicting_edits(std::vector<SourceMappedGroup>& groups) {
  std::vector<GroupEdits> edits_by_group;
  for (const SourceMappedGroup& placed : groups)
    edits_by_group.push_back(collect_group_edits(placed));
  for (std::size_t i = 0; i < groups.size(); ++i) {
    for (CheckResult& result : groups[i].results) {
      for (ReportedFinding& reported : result.findings) {
        if (!reported.is_fixable()) continue;
        const auto conflicts = [&,
                                edit = edit_identity(result, reported)](const GroupEdits& other) {
          return conflicts_with(other, edit, reported, edits_by_group[i]);
        };
        if (std::ranges::none_of(edits_by_group, conflicts)) continue;
        reported.finding.what.edits.clear();
        reported.finding.what.no_edits_because =
            "another Tempo reads this too, and the edit is not right for it";
        reported.edits_in_file.clear();
      }
    }
  }
}

void add_installations_to_finding(const SourceMappedGroup& placed, ReportedFinding& reported) {
  for (const discovery::Installation* installation : placed.group->installations)
    if (reported.installations.empty() ||
        reported.installations.back() != installation->place.text())
      reported.installations.push_back(installation->place.text());
}

}  // namespace

std::vector<CheckResult> merge_group_results(std::vector<SourceMappedGroup> groups) {
  if (groups.size() == 1 && groups.front().group->installations.size() <= 1)
    return std::move(groups.front().results);
  remove_conflicting_edits(groups);
  std::set<const discovery::Installation*> installations;
  for (const SourceMappedGroup& placed : groups)
    installations.insert(placed.group->installations.begin(), placed.group->installations.end());
  std::vector<CheckResult> results;
  using FindingKey =
      std::tuple<std::string, Position, std::string, std::string, std::string, Severity, bool>;
  // The values are the indexes of the result and of the finding.
  std::map<FindingKey, std::pair<std::size_t, std::size_t>> seen;
  for (SourceMappedGroup& placed : groups) {
    for (CheckResult& original : placed.results) {
      auto findings = std::exchange(original.findings, {});
      CheckResult& result = results.emplace_back(std::move(original));
      for (ReportedFinding& reported : findings) {
        const Diagnostic& diagnostic = reported.finding.what;
        const auto [entry, is_new] = seen.try_emplace(
            {file_of(result, reported), reported.place().value_or(Position{result.line, 0}),
             reported.finding.key, diagnostic.path, diagnostic.message, diagnostic.severity,
             diagnostic.is_outage()},
            results.size() - 1, result.findings.size());
        if (is_new)
          result.findings.push_back(std::move(reported));
        else
          result.has_denial_listed_elsewhere |=
              entry->second.first + 1 < results.size() && policy::denies(reported.finding);
        if (installations.size() > 1)
          add_installations_to_finding(placed,
                                       results[entry->second.first].findings[entry->second.second]);
      }
      if (!findings.empty() && result.findings.empty()) results.pop_back();
    }
  }
  return results;
}

CheckResult merge_into_one_result(std::vector<SourceMappedGroup> groups) {
  CheckResult merged = groups.front().results.front();
  for (const SourceMappedGroup& placed : groups) {
    const CheckResult& result = placed.results.front();
    if (result.tempo_version.empty()) continue;
    if (merged.tempo_accepts != false && merged.tempo_runs != false) {
      merged.tempo_version = result.tempo_version;
      merged.tempo_version_from = result.tempo_version_from;
      merged.judged_as = result.judged_as;
    }
    merged.is_partial = merged.is_partial || result.is_partial;
    merged.tempo_accepts = tempo::joint_answer(merged.tempo_accepts, result.tempo_accepts);
    merged.tempo_runs = tempo::joint_answer(merged.tempo_runs, result.tempo_runs);
    merged.loaded_by = merged.loaded_by & result.loaded_by;
    if (result.upgraded_from &&
        (!merged.upgraded_from || result.upgraded_from < merged.upgraded_from))
      merged.upgraded_from = result.upgraded_from;
    if (!result.unrecorded_release.empty()) merged.unrecorded_release = result.unrecorded_release;
  }
  merged.findings.clear();
  for (CheckResult& result : merge_group_results(std::move(groups)))
    std::ranges::move(result.findings, std::back_inserter(merged.findings));
  return merged;
}

void hide_secret_values(CheckResult& result) {
  result.kind = "Secret";
  const auto hide = [](ReportedFinding& reported) {
    reported.finding = policy::hidden_for_secret(reported.finding);
    reported.excerpt = {};
    reported.edits_in_file.clear();
  };
  for_each_finding(result, hide);
}

}  // namespace tempo_admission::check
