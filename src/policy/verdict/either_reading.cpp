// If it is not known whether Tempo runs with -config.expand-env, its files are checked in two
// "readings": literally, and with their variables expanded. This file joins the two decisions,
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

// Returns a key that is equal for the same finding in both readings, and borrows from the finding.
// The message is left out, because it may quote a value.
auto identity_across_readings(const Finding& finding) {
  const Diagnostic& problem = finding.what;
  return std::tie(problem.position, problem.path, problem.code, problem.severity, finding.key,
                  finding.rule);
}

// Returns the findings of one reading that the other lacks.
std::vector<Finding*> find_exclusive_findings(Decision& reading, const Decision& other) {
  std::set<decltype(identity_across_readings(other.findings.front()))> other_identities;
  for (const auto& finding : other.findings)
    other_identities.insert(identity_across_readings(finding));
  std::vector<Finding*> exclusive;
  for (auto& finding : reading.findings)
    if (!other_identities.contains(identity_across_readings(finding)))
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

// Marks the finding as applying to only one reading. The collector, which alone sets severities,
// then makes it a warning.
void lower_to_conditional_warning(Finding& finding, const FindingCollector& collector) {
  finding.evidence.add(Evidence::one_reading);
  collector.weigh(finding);
}

void drop_automatic_fix(Diagnostic& problem) {
  if (problem.edits.empty()) return;
  problem.no_edits_because = "it depends on -config.expand-env; pass --expand-env=true or false";
  problem.edits.clear();
}

// Prefixes the message of each finding with a `condition` such as "with -config.expand-env: ". The
// findings are those that only one reading has. They become warnings, because Tempo may run the
// other way.
void make_conditional(const std::vector<Finding*>& findings, std::string_view condition,
                      Mode other_error_mode, const FindingCollector& collector) {
  for (auto* finding : findings) {
    Diagnostic& problem = finding->what;
    problem.message.insert(0, condition);
    drop_automatic_fix(problem);
    // An error stays an error if the other reading has its own error, in a mode at least as strict.
    const bool fails_both_ways =
        problem.severity == Severity::error && finding->mode <= other_error_mode;
    if (!fails_both_ways) lower_to_conditional_warning(*finding, collector);
  }
}

// Merges the results of whether Tempo loads and runs the files. A result is kept only if both
// readings agree.
void join_verdicts(Decision& joint, const Decision& other) {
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
// traces, retentions inherited from tempo.yaml, and findings that depend on the neighbour. Only the
// expanded reading checks for these.
bool is_independent_of_expansion(const Finding& finding) {
  return is_about_loss(finding.what) || finding.evidence.has(Evidence::inherited) ||
         finding.evidence.has(Evidence::fetched_file);
}

// Moves the findings that do not depend on variable expansion out of the decision, and returns
// them.
Decision take_unconditional_findings(Decision& decision) {
  Decision unconditional;
  for (Finding& finding : std::exchange(decision.findings, {}))
    (is_independent_of_expansion(finding) ? unconditional : decision)
        .findings.push_back(std::move(finding));
  for (SuppressedFinding& suppressed : std::exchange(decision.suppressed, {}))
    (is_independent_of_expansion(suppressed.finding) ? unconditional : decision)
        .suppressed.push_back(std::move(suppressed));
  decision.suppressed_count -= unconditional.suppressed.size();
  return unconditional;
}

bool contains_an_error(const Decision& decision) {
  return std::ranges::any_of(decision.findings, [](const Finding& finding) {
    return finding.what.severity == Severity::error;
  });
}

// Discards the counts of unlisted findings that may be wrong for the other reading. Findings beyond
// the cap cannot be compared individually, and an error may occur in only one reading. So a count
// is kept only if the other reading has the same count, or has none and this one has no errors.
void discard_differing_counts(Decision& reading, const Decision& other) {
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

Decision join_readings(Decision literal, Decision expanded, const FindingCollector& collector) {
  discard_differing_counts(literal, expanded);
  discard_differing_counts(expanded, literal);
  const auto only_expanded = find_exclusive_findings(expanded, literal);
  const auto only_literal = find_exclusive_findings(literal, expanded);
  const Mode expanded_error_mode = strictest_error_mode(only_expanded);
  const Mode literal_error_mode = strictest_error_mode(only_literal);
  make_conditional(only_expanded, "with -config.expand-env: ", literal_error_mode, collector);
  make_conditional(only_literal, "without -config.expand-env: ", expanded_error_mode, collector);

  // The expanded reading's findings go first. A denial lists only the first few errors, and the
  // literal reading may fill that list with one error for each ${VARIABLE}.
  std::vector<Finding> findings;
  findings.reserve(only_expanded.size() + literal.findings.size());
  for (auto* finding : only_expanded) findings.push_back(std::move(*finding));
  std::ranges::move(literal.findings, std::back_inserter(findings));

  Decision joint = std::move(literal);
  joint.findings = std::move(findings);
  // The audit record lists the tenants' changes from the reading in which Tempo can run the file.
  if (literal_error_mode > expanded_error_mode) {
    joint.changes = std::move(expanded.changes);
    joint.lacks_changes = expanded.lacks_changes;
  }
  // Adding up the suppressed findings would count those in both readings twice, so the longer list
  // is used.
  if (expanded.suppressed_count > joint.suppressed_count) {
    joint.suppressed = std::move(expanded.suppressed);
    joint.suppressed_count = expanded.suppressed_count;
  }
  expanded.excused.old -= std::min(expanded.excused.old, joint.excused.old);
  append_excuses(std::move(expanded.excused), joint.excused);
  // Each rule that selected the object in either reading is listed once.
  for (const RuleHit& hit : expanded.rules)
    if (std::ranges::count(joint.rules, hit.rule, &RuleHit::rule) == 0) joint.rules.push_back(hit);
  join_verdicts(joint, expanded);
  return joint;
}

}  // namespace

Decision for_either_reading(Decision literal, Decision expanded, Search search,
                            const FindingCollector& collector) {
  Decision unconditional = take_unconditional_findings(expanded);
  // The search for findings is cut short when the request has used up its work budget. The expanded
  // reading runs second, so it may then lack an error only because it never got that far. Joining
  // the readings would wrongly lower that error to a warning.
  const bool keeps_literal_errors = search == Search::cut_short && contains_an_error(literal);
  Decision result = keeps_literal_errors
                        ? std::move(literal)
                        : join_readings(std::move(literal), std::move(expanded), collector);
  std::ranges::move(unconditional.findings, std::back_inserter(result.findings));
  std::ranges::move(unconditional.suppressed, std::back_inserter(result.suppressed));
  result.suppressed_count += unconditional.suppressed.size();
  return result;
}

}  // namespace tempo_admission::policy
