// If it is not known whether Tempo runs with -config.expand-env, its files are checked in two
// "readings": literally, and with their variables expanded. This file joins the two results,
// so that a file passes if it is valid in either reading. For example, `rate_limit_bytes: ${RATE}`
// is an error only in the literal reading, and so ends as a warning.
#include "policy/verdict/either_reading.hpp"

#include <algorithm>
#include <iterator>
#include <set>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "policy/verdict/excuses.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/findings.hpp"

namespace tempo_admission::policy {
namespace {

// Returns a key that is equal for the same finding with and without variable expansion. The key
// holds references into `finding`. The message is left out, because it may quote a value.
auto expansion_independent_finding_key(const Finding& finding) {
  const Diagnostic& problem = finding.what;
  return std::tie(problem.position, problem.path, problem.code, problem.severity, finding.key,
                  finding.rule);
}

// Returns the findings in `reading` that are not in `other`.
std::vector<Finding*> find_findings_only_in_first(ReviewResult& reading,
                                                  const ReviewResult& other) {
  std::set<decltype(expansion_independent_finding_key(other.findings.front()))> other_identities;
  for (const auto& finding : other.findings)
    other_identities.insert(expansion_independent_finding_key(finding));
  std::vector<Finding*> exclusive;
  for (auto& finding : reading.findings)
    if (!other_identities.contains(expansion_independent_finding_key(finding)))
      exclusive.push_back(&finding);
  return exclusive;
}

// Returns the strictest mode of any error, or Mode::off if there is no error.
Mode strictest_error_mode(const std::vector<Finding*>& findings) {
  Mode mode = Mode::off;
  for (const auto* finding : findings)
    if (finding->what.severity == Severity::error) mode = std::max(mode, finding->mode);
  return mode;
}

// Lowers a finding to a warning, because it applies only with -config.expand-env or only without.
// Severities are set by the collector alone, so this adds the evidence and lets the collector act.
void lower_to_expand_env_dependent_warning(Finding& finding, const FindingCollector& collector) {
  finding.evidence.add(Evidence::one_reading);
  collector.weigh(finding);
}

void drop_automatic_fix(Diagnostic& problem) {
  if (problem.edits.empty()) return;
  problem.no_edits_because = "it depends on -config.expand-env; pass --expand-env=true or false";
  problem.edits.clear();
}

// Prefixes each finding's message with a `condition` such as "with -config.expand-env: ". The
// findings apply only under that condition. They become warnings, because Tempo may run with the
// opposite setting.
void mark_findings_as_expand_env_dependent(const std::vector<Finding*>& findings,
                                           std::string_view condition, Mode other_error_mode,
                                           const FindingCollector& collector) {
  for (auto* finding : findings) {
    Diagnostic& problem = finding->what;
    problem.message.insert(0, condition);
    drop_automatic_fix(problem);
    // An error stays an error if the opposite setting also gives an error, in a mode at least as
    // strict.
    const bool fails_both_ways =
        problem.severity == Severity::error && finding->mode <= other_error_mode;
    if (!fails_both_ways) lower_to_expand_env_dependent_warning(*finding, collector);
  }
}

// Merges the answers to whether Tempo loads and runs the files. An answer is kept only if it is the
// same with and without variable expansion.
void merge_tempo_load_results(ReviewResult& joint, const ReviewResult& other) {
  joint.tempo_accepts = tempo::agreed_answer(joint.tempo_accepts, other.tempo_accepts);
  joint.tempo_runs = tempo::agreed_answer(joint.tempo_runs, other.tempo_runs);
  joint.loaded_by = joint.loaded_by & other.loaded_by;
  for (auto& file : joint.files) {
    const auto other_file = std::ranges::find(other.files, file.kind, &FileVerdict::kind);
    if (other_file == other.files.end()) continue;
    file.accepts = tempo::agreed_answer(file.accepts, other_file->accepts);
    file.runs = tempo::agreed_answer(file.runs, other_file->runs);
  }
}

// Returns whether the finding applies whether or not Tempo expands variables. That is true of lost
// traces, retentions inherited from tempo.yaml, and findings that depend on a fetched ConfigMap.
// These are searched for only once, in the pass that expands variables.
bool is_independent_of_env_expansion(const Finding& finding) {
  return is_about_loss(finding.what) || finding.evidence.has(Evidence::inherited) ||
         finding.evidence.has(Evidence::fetched_file);
}

// Moves the findings that do not depend on variable expansion out of the result, and returns
// them.
ReviewResult take_findings_independent_of_expansion(ReviewResult& result) {
  ReviewResult unconditional;
  for (Finding& finding : std::exchange(result.findings, {}))
    (is_independent_of_env_expansion(finding) ? unconditional : result)
        .findings.push_back(std::move(finding));
  for (SuppressedFinding& suppressed : std::exchange(result.suppressed, {}))
    (is_independent_of_env_expansion(suppressed.finding) ? unconditional : result)
        .suppressed.push_back(std::move(suppressed));
  result.suppressed_count -= unconditional.suppressed.size();
  return unconditional;
}

bool contains_an_error(const ReviewResult& result) {
  return std::ranges::any_of(result.findings, [](const Finding& finding) {
    return finding.what.severity == Severity::error;
  });
}

// Removes counts such as "and 12 more findings" that may depend on variable expansion. Findings
// that were only counted cannot be matched individually with those of the `other` pass. A count is
// kept in two cases: the other pass has the same count, or it has no count and this count includes
// no errors.
void discard_differing_omitted_finding_counts(ReviewResult& reading, const ReviewResult& other) {
  for (Finding& summary : reading.findings) {
    if (!summary.omitted) continue;
    const auto other_summary = std::ranges::find_if(other.findings, [&](const Finding& candidate) {
      return candidate.omitted && candidate.rule == summary.rule && candidate.mode == summary.mode;
    });
    if (other_summary == other.findings.end() ? summary.omitted->errors > 0
                                              : other_summary->omitted != summary.omitted)
      summary = with_omitted(summary, {.is_cut = true});
  }
}

ReviewResult merge_literal_and_expanded_results(ReviewResult literal, ReviewResult expanded,
                                                const FindingCollector& collector) {
  discard_differing_omitted_finding_counts(literal, expanded);
  discard_differing_omitted_finding_counts(expanded, literal);
  const auto only_expanded = find_findings_only_in_first(expanded, literal);
  const auto only_literal = find_findings_only_in_first(literal, expanded);
  const Mode expanded_error_mode = strictest_error_mode(only_expanded);
  const Mode literal_error_mode = strictest_error_mode(only_literal);
  mark_findings_as_expand_env_dependent(only_expanded,
                                        "with -config.expand-env: ", literal_error_mode, collector);
  mark_findings_as_expand_env_dependent(
      only_literal, "without -config.expand-env: ", expanded_error_mode, collector);

  // List the findings that occur only with expanded variables first. A denial shows only the first
  // few errors, and the pass without expansion may have one error for each ${VARIABLE}.
  std::vector<Finding> findings;
  findings.reserve(only_expanded.size() + literal.findings.size());
  for (auto* finding : only_expanded) findings.push_back(std::move(*finding));
  std::ranges::move(literal.findings, std::back_inserter(findings));

  ReviewResult joint = std::move(literal);
  joint.findings = std::move(findings);
  // For the audit record, take the tenants' changes from the pass with the milder errors, because
  // Tempo can probably run the file that way.
  if (literal_error_mode > expanded_error_mode) {
    joint.changes = std::move(expanded.changes);
    joint.lacks_changes = expanded.lacks_changes;
  }
  // Keep the longer list of suppressed findings. Joining both lists would count most findings
  // twice.
  if (expanded.suppressed_count > joint.suppressed_count) {
    joint.suppressed = std::move(expanded.suppressed);
    joint.suppressed_count = expanded.suppressed_count;
  }
  expanded.excused.old -= std::min(expanded.excused.old, joint.excused.old);
  append_excuses(std::move(expanded.excused), joint.excused);
  // List each rule once, whether it selected the object with or without variable expansion.
  for (const RuleHit& hit : expanded.rules)
    if (std::ranges::count(joint.rules, hit.rule, &RuleHit::rule) == 0) joint.rules.push_back(hit);
  merge_tempo_load_results(joint, expanded);
  return joint;
}

}  // namespace

ReviewResult for_either_reading(ReviewResult literal, ReviewResult expanded, Search search,
                                const FindingCollector& collector) {
  ReviewResult unconditional = take_findings_independent_of_expansion(expanded);
  // If the work budget ran out, keep the errors found without expansion. The pass with expansion
  // runs second, and may lack an error only because it stopped early. Merging the two would then
  // wrongly lower that error to a warning.
  const bool keeps_literal_errors = search == Search::cut_short && contains_an_error(literal);
  ReviewResult result =
      keeps_literal_errors
          ? std::move(literal)
          : merge_literal_and_expanded_results(std::move(literal), std::move(expanded), collector);
  std::ranges::move(unconditional.findings, std::back_inserter(result.findings));
  std::ranges::move(unconditional.suppressed, std::back_inserter(result.suppressed));
  result.suppressed_count += unconditional.suppressed.size();
  return result;
}

}  // namespace tempo_admission::policy
