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

bool contains_unresolved_variable(std::string_view text, Gaps gaps) {
  return std::ranges::any_of(gaps, [text](const Gap& gap) {
    return !gap.variable.empty() && text.find(gap.variable) != text.npos;
  });
}

// Returns true if the finding is about a field that is set by a Helm parameter whose value is
// unknown. A finding that the field's parent section is empty counts too.
bool is_about_unresolved_helm_parameter(const Diagnostic& diagnostic,
                                        const InputResult& input_result, Gaps gaps) {
  if (gaps.empty() || diagnostic.path.empty() || !input_result.rendered_config ||
      !input_result.rendered_config->key_of)
    return false;
  const std::string key = '.' + input_result.rendered_config->key_of(diagnostic.path).path;
  const bool is_about_block = diagnostic.code == code::config_dies_on_null.code;
  return std::ranges::any_of(gaps, [&](const Gap& gap) {
    const std::string& path = gap.only_value;
    return gap.kind == GapKind::values && !path.empty() &&
           key.ends_with('.' + (is_about_block ? path.substr(0, path.rfind('.')) : path));
  });
}

// Returns true if an edit that moves Helm values could overwrite the unknown input that `gap`
// describes. If only one value is unknown, such as `a.b`, the edit must contain both `a` and `b` to
// conflict.
bool edit_may_overwrite_unknown_values(const Gap& gap, const Edit& edit) {
  if (gap.kind == GapKind::file) return false;
  const auto path = names_in_path(gap.only_value);
  const auto is_in_edit = [&](std::string_view key) {
    return edit.replacement.find(key) != std::string::npos;
  };
  return gap.kind == GapKind::patch || std::ranges::all_of(path, is_in_edit);
}

// Downgrades the finding to a warning, which normally removes its edits. An edit that moves Helm
// values to another key is kept, provided that no unknown input may already set that key.
void downgrade_keeping_safe_edits(Gaps gaps, ReportedFinding& reported) {
  Diagnostic& diagnostic = reported.finding.what;
  const bool is_move = diagnostic.code == code::values_ignored_key.code;
  auto edits = std::move(diagnostic.edits);
  auto reason = std::move(diagnostic.no_edits_because);
  downgrade_to_warning(reported);
  if (!is_move) return;
  const auto conflicts = [&](const Gap& gap) {
    return edit_may_overwrite_unknown_values(gap, edits.front());
  };
  if (edits.empty())
    diagnostic.no_edits_because = std::move(reason);
  else if (std::ranges::any_of(gaps, conflicts))
    diagnostic.no_edits_because = "values that could not be read may already set the new key";
  else
    diagnostic.edits = std::move(edits);
}

}  // namespace

bool is_about_absence(const Diagnostic& diagnostic) {
  return diagnostic.cause == Cause::missing || catalog_row(diagnostic).is_about_absence;
}

void downgrade_to_warning(ReportedFinding& reported) {
  Diagnostic& diagnostic = reported.finding.what;
  if (diagnostic.stops_tempo()) reported.may_stop_tempo = true;
  if (diagnostic.tempo_rejects) reported.may_be_rejected = true;
  if (diagnostic.impact == Impact::outage) reported.may_be_outage = true;
  lower_to_warning(diagnostic);
  doubt_outage(diagnostic);
  diagnostic.edits.clear();
  diagnostic.no_edits_because.clear();
  reported.edits_in_file.clear();
  if (auto& omitted = reported.finding.omitted) {
    omitted->warnings += std::exchange(omitted->errors, 0);
    for (const auto& [kind, count] : std::exchange(omitted->by_code, {}))
      omitted->by_code[{kind.first, Severity::warning}] += count;
  }
}

void drop_findings_on_unknown_values(InputResult& input_result, Gaps gaps) {
  CheckResult& result = input_result.result;
  std::erase_if(result.findings, [&](const ReportedFinding& reported) {
    return is_about_unresolved_helm_parameter(reported.finding.what, input_result, gaps);
  });
  if (std::ranges::all_of(gaps, &std::string::empty, &Gap::variable)) return;
  std::map<std::string, LineIndex> texts;  // by key
  for (ReportedFinding& reported : std::exchange(result.findings, {})) {
    const policy::Finding& finding = reported.finding;
    const LineIndex& lines =
        texts.try_emplace(finding.key, input_result.texts[finding.key]).first->second;
    const auto rest =
        finding.what.position.known() ? lines.rest_of_line(finding.what.position) : "";
    if (contains_unresolved_variable(rest.substr(0, rest.find(": ")), gaps)) continue;
    if (contains_unresolved_variable(rest, gaps)) downgrade_to_warning(reported);
    result.findings.push_back(std::move(reported));
  }
}

void downgrade_uncertain_findings(CheckResult& result, Gaps gaps) {
  const auto worst = gaps.empty() ? GapKind::file : std::ranges::max(gaps, {}, &Gap::kind).kind;
  if (worst == GapKind::file) return;
  for (ReportedFinding& reported : result.findings) {
    const Diagnostic& diagnostic = reported.finding.what;
    if (worst == GapKind::patch || diagnostic.severity == Severity::warning ||
        is_about_absence(diagnostic))
      downgrade_keeping_safe_edits(gaps, reported);
  }
  const auto stops_tempo = [](const ReportedFinding& reported) {
    return reported.finding.what.stops_tempo();
  };
  if (std::ranges::any_of(result.findings, stops_tempo)) return;
  result.tempo_accepts = result.tempo_runs = std::nullopt;
  result.is_partial = true;
}

}  // namespace tempo_admission::check
