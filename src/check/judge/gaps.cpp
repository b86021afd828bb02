#include "check/judge/gaps.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>
#include "check/judge/unplaced_results.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/base/line_index.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::check {
namespace {

bool has_variable(std::string_view text, Gaps gaps) {
  return std::ranges::any_of(gaps, [text](const Gap& gap) {
    return !gap.variable.empty() && text.find(gap.variable) != text.npos;
  });
}

// Whether the finding is about the field that a parameter of unknown value sets, or says that a
// block around that field is empty.
bool is_set_by_gap(const Diagnostic& what, const InputResult& checked, Gaps gaps) {
  if (gaps.empty() || what.path.empty() || !checked.rendered_config ||
      !checked.rendered_config->key_of)
    return false;
  const std::string key = '.' + checked.rendered_config->key_of(what.path).path;
  const bool is_about_block = what.code == code::config_dies_on_null.code;
  return std::ranges::any_of(gaps, [&](const Gap& gap) {
    const std::string& path = gap.only_value;
    return gap.kind == GapKind::values && !path.empty() &&
           key.ends_with('.' + (is_about_block ? path.substr(0, path.rfind('.')) : path));
  });
}

// Values may move beside one unknown value, unless the edit writes each key of its path.
bool may_clash(const Gap& gap, const Edit& edit) {
  if (gap.kind == GapKind::file) return false;
  const auto path = names_in_path(gap.only_value);
  const auto is_written = [&](std::string_view key) {
    return edit.replacement.find(key) != std::string::npos;
  };
  return gap.kind == GapKind::patch || std::ranges::all_of(path, is_written);
}

// A finding that moves values keeps its edit if no gap can be at their new place.
void downgrade_for(Gaps gaps, ReportedFinding& found) {
  Diagnostic& what = found.finding.what;
  const bool is_move = what.code == code::values_ignored_key.code;
  auto edits = std::move(what.edits);
  auto reason = std::move(what.no_edits_because);
  downgrade_to_warning(found);
  if (!is_move) return;
  const auto clashes = [&](const Gap& gap) { return may_clash(gap, edits.front()); };
  if (edits.empty())
    what.no_edits_because = std::move(reason);
  else if (std::ranges::any_of(gaps, clashes))
    what.no_edits_because = "values that could not be read may already set the new key";
  else
    what.edits = std::move(edits);
}

}  // namespace

bool is_about_absence(const Diagnostic& what) {
  return what.cause == Cause::missing || catalog_row(what).is_about_absence;
}

void downgrade_to_warning(ReportedFinding& found) {
  Diagnostic& what = found.finding.what;
  if (what.stops_tempo()) found.may_stop_tempo = true;
  if (what.tempo_rejects) found.may_be_rejected = true;
  if (what.impact == Impact::outage) found.may_be_outage = true;
  lower_to_warning(what);
  doubt_outage(what);
  what.edits.clear();
  what.no_edits_because.clear();
  found.edits_in_file.clear();
  if (auto& omitted = found.finding.omitted) {
    omitted->warnings += std::exchange(omitted->errors, 0);
    for (const auto& [kind, count] : std::exchange(omitted->by_code, {}))
      omitted->by_code[{kind.first, Severity::warning}] += count;
  }
}

void drop_findings_on_unknown_values(InputResult& checked, Gaps gaps) {
  CheckResult& result = checked.result;
  std::erase_if(result.findings, [&](const ReportedFinding& found) {
    return is_set_by_gap(found.finding.what, checked, gaps);
  });
  if (std::ranges::all_of(gaps, &std::string::empty, &Gap::variable)) return;
  std::map<std::string, LineIndex> texts;  // by key
  for (ReportedFinding& found : std::exchange(result.findings, {})) {
    const policy::Finding& finding = found.finding;
    const LineIndex& lines =
        texts.try_emplace(finding.key, checked.texts[finding.key]).first->second;
    const auto rest =
        finding.what.position.known() ? lines.rest_of_line(finding.what.position) : "";
    if (has_variable(rest.substr(0, rest.find(": ")), gaps)) continue;
    if (has_variable(rest, gaps)) downgrade_to_warning(found);
    result.findings.push_back(std::move(found));
  }
}

void downgrade_uncertain(CheckResult& result, Gaps gaps) {
  const auto worst = gaps.empty() ? GapKind::file : std::ranges::max(gaps, {}, &Gap::kind).kind;
  if (worst == GapKind::file) return;
  for (ReportedFinding& found : result.findings) {
    const Diagnostic& what = found.finding.what;
    if (worst == GapKind::patch || what.severity == Severity::warning || is_about_absence(what))
      downgrade_for(gaps, found);
  }
  const auto stops_tempo = [](const ReportedFinding& found) {
    return found.finding.what.stops_tempo();
  };
  if (std::ranges::any_of(result.findings, stops_tempo)) return;
  result.tempo_accepts = result.tempo_runs = std::nullopt;
  result.is_partial = true;
}

}  // namespace tempo_admission::check
