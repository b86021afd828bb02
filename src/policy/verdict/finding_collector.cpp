#include "tempo_admission/policy/finding_collector.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string_view>
#include "policy/model/model.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/suppression.hpp"
#include "tempo_admission/tempo/findings.hpp"
#include "tempo_admission/tempo/settings.hpp"

namespace tempo_admission::policy {
namespace {

// The effect that one piece of evidence has on a finding.
enum class Outcome : std::uint8_t {
  unchanged,
  may_raise,  // The finding becomes an error if the policy refuses losses of traces.
  warns,      // The finding becomes a warning.
  old,        // The finding becomes a warning that the problem was "already present".
  old_if_error,
  old_if_warning,
  unenforced  // The finding keeps its severity, but its mode is at most warn.
};

// One row of `evidence_table`: how one fact about a finding changes its severity. The state after
// each real write must be valid, even if the next write may repair it. A dry run is often treated
// more mildly, because the other objects of the same change have not been stored.
struct EvidenceRow {
  Evidence evidence;
  Outcome real_write, dry_run;
};

constexpr EvidenceRow make_row_with_uniform_outcome(Evidence evidence, Outcome outcome) {
  return {.evidence = evidence, .real_write = outcome, .dry_run = outcome};
}

constexpr auto evidence_table = [] {
  using enum Outcome;
  // clang-format off
  return std::to_array<EvidenceRow>({
      //                           real write   dry run
      // A workload was checked against the ConfigMaps that are stored now.
      {Evidence::workload,         unchanged,   warns},
      // A retention was worked out with the help of a file in another stored ConfigMap.
      {Evidence::fetched_file,     unchanged,   warns},
      // The problem was found by also reading Tempo's other ConfigMap, which may change next.
      {Evidence::neighbour,        unchanged,   warns},
      // The write may lose traces, and the other ConfigMap that could show this was not read.
      {Evidence::unread_neighbour, may_raise,   unchanged},

      // The write may lose traces in a way that cannot be verified, such as a new storage endpoint.
      make_row_with_uniform_outcome(Evidence::unverifiable, may_raise),
      // The write makes Tempo refuse all spans of a tenant, or stop generating its metrics.
      make_row_with_uniform_outcome(Evidence::outage, may_raise),
      // Something that the review has not seen may make the write harmless.
      make_row_with_uniform_outcome(Evidence::incomplete, warns),
      // The stored object has the same problem, and the rule tolerates old problems.
      make_row_with_uniform_outcome(Evidence::old, old),
      // The problem, such as a nearly full ConfigMap, gets no worse. An error counts as old.
      make_row_with_uniform_outcome(Evidence::no_worse, old_if_error),
      // The write edits a tenant without fixing its old problem. An error stays an error.
      make_row_with_uniform_outcome(Evidence::kept_by_edit, old_if_warning),
      // The write only improves the affected tenant, so the remaining problem is a warning.
      make_row_with_uniform_outcome(Evidence::improved, warns),
      // The stored Service has the same problem in its annotations.
      make_row_with_uniform_outcome(Evidence::old_annotation, warns),
      // The stored workload has the same problem, so a refusal would only block the repair.
      make_row_with_uniform_outcome(Evidence::protects_no_pod, warns),
      // The write only takes back the last change, as a rollback does.
      make_row_with_uniform_outcome(Evidence::undo, warns),
      // The finding depends on whether Tempo runs with -config.expand-env, which is not known.
      make_row_with_uniform_outcome(Evidence::one_reading, warns),
      // The finding is worth knowing, but shows nothing that this write breaks.
      make_row_with_uniform_outcome(Evidence::advice, warns),
      // The object's files look like Tempo's, but it lacks the labels by which a rule selects.
      make_row_with_uniform_outcome(Evidence::unlabelled, unenforced),

      // These kinds have no effect here. They mark findings for the code that later merges the
      // findings and formats the answer.
      make_row_with_uniform_outcome(Evidence::certain_harm, unchanged),
      make_row_with_uniform_outcome(Evidence::retention_limit, unchanged),
      make_row_with_uniform_outcome(Evidence::inherited, unchanged),
      make_row_with_uniform_outcome(Evidence::just_corrected, unchanged),
      make_row_with_uniform_outcome(Evidence::confirmed, unchanged),
      make_row_with_uniform_outcome(Evidence::patched_if_enforced, unchanged),
      make_row_with_uniform_outcome(Evidence::awaits_config_map, unchanged),
  });
  // clang-format on
}();

// The set of outcomes that `evidence_table` gives for all the evidence of one finding.
class Outcomes {
 public:
  Outcomes(EvidenceSet evidence, Write write) {
    if (evidence.empty()) return;
    for (const EvidenceRow& row : evidence_table)
      if (evidence.has(row.evidence))
        bits_ |= bit_of(write == Write::dry_run ? row.dry_run : row.real_write);
  }

  [[nodiscard]] bool has(Outcome outcome) const { return (bits_ & bit_of(outcome)) != 0; }

 private:
  static unsigned bit_of(Outcome outcome) { return 1U << static_cast<unsigned>(outcome); }

  unsigned bits_ = 0;
};

// Returns the severity that the policy sets for the problem's code, or else the default. No policy
// can lower a problem that stops Tempo.
Severity severity_in_policy(const Model& model, const auto& problem, Severity default_severity) {
  if (problem.stops_tempo()) return Severity::error;
  const auto configured = model.severities.find(problem.code);
  return configured == model.severities.end() ? default_severity : configured->second;
}

// Returns whether the policy makes the problem an error, without regard to any evidence.
bool is_error_in_policy(const Model& model, const Diagnostic& problem) {
  return severity_in_policy(model, problem, problem.severity) == Severity::error;
}

bool counts_as_preexisting_problem(const Outcomes& outcomes, Severity severity) {
  return outcomes.has(Outcome::old) ||
         outcomes.has(severity == Severity::error ? Outcome::old_if_error
                                                  : Outcome::old_if_warning);
}

void lower_to_preexisting_problem_warning(const Model& model, Finding& finding) {
  Diagnostic& problem = finding.what;
  finding.evidence.add(Evidence::old);
  problem.is_old = true;
  // A "tolerated" problem is an error that passes only because it is old.
  problem.is_tolerated |= is_error_in_policy(model, problem);
  problem.severity = Severity::warning;
}

// Returns whether the finding is a violation, so that the audit record must explain why the write
// passes. A violation is a finding that is an error by default, by the policy, or by its evidence
// (`is_raised`). A finding marked as `advice` counts only if it is about a requirement of the
// policy.
bool is_violation(const Model& model, const Finding& finding, bool is_raised) {
  const Diagnostic& problem = finding.what;
  if (finding.evidence.has(Evidence::advice) && !problem.from_policy) return false;
  return problem.severity == Severity::error || is_raised || is_error_in_policy(model, problem);
}

// Returns why a violation is only a warning in a real write. The last result, `uncertain`, covers
// all remaining evidence. So a new row in `evidence_table` cannot leave a violation without a
// reason.
Excuse find_why_violation_only_warns(EvidenceSet evidence, Enforcement enforcement) {
  if (evidence.has(Evidence::old) || evidence.has(Evidence::old_annotation)) return Excuse::ratchet;
  if (evidence.has(Evidence::undo)) return Excuse::undo;
  if (evidence.has(Evidence::improved)) return Excuse::improvement;
  if (enforcement != Enforcement::warn) return Excuse::severity;
  if (evidence.has(Evidence::protects_no_pod)) return Excuse::failing_pods;
  return evidence.has(Evidence::advice) ? Excuse::never_refused : Excuse::uncertain;
}

}  // namespace

std::string_view path_without_tenant(const Diagnostic& problem) {
  const std::string_view path = problem.path;
  const bool starts_with_tenant =
      !problem.tenant_name.empty() && path.starts_with(problem.tenant_name);
  return starts_with_tenant ? path.substr(std::min(problem.tenant_name.size() + 1, path.size()))
                            : path;
}

FindingCollector FindingCollector::with_workload_mode(Mode mode) const {
  FindingCollector collector = *this;
  collector.rollout_mode_ = mode;
  return collector;
}

Mode FindingCollector::mode_in_workload_review(const Finding& finding) const {
  const Mode rule_mode = finding.mode;
  if (!rollout_mode_) return rule_mode;
  // The new pods would not run, so a lenient mode of the rule for the file does not apply.
  if (finding.what.stops_tempo()) return *rollout_mode_;
  // A loss of traces keeps its rule's mode, and so can be refused even if rollouts only warn.
  if (is_about_loss(finding.what) && *rollout_mode_ >= Mode::warn) return rule_mode;
  // In all other cases, the milder of the two modes applies.
  return under_ceiling(rule_mode, *rollout_mode_);
}

Mode FindingCollector::mode_of(Mode rule_mode, EvidenceSet evidence) const {
  const bool is_unenforced = Outcomes(evidence, write_).has(Outcome::unenforced);
  return is_unenforced ? under_ceiling(rule_mode, Mode::warn) : rule_mode;
}

bool FindingCollector::is_error(const FindingInfo& info) const {
  return is_error_in_policy(model_, diagnostic(info, Position(), /*message=*/""));
}

bool FindingCollector::has_severity_override(const Diagnostic& problem) const {
  return model_.severities.contains(problem.code);
}

tempo::IsLifted FindingCollector::lifts() const {
  return lifts_among(model_.suppressions, namespace_name_, now_);
}

// Evidence that lowers a severity wins over evidence that raises it.
Enforcement FindingCollector::enforcement_of(EvidenceSet evidence) const {
  const Outcomes outcomes(evidence, write_);
  if (outcomes.has(Outcome::old) || outcomes.has(Outcome::warns)) return Enforcement::warn;
  // The finding is an error until a user confirms the write by adding a suppression.
  if (outcomes.has(Outcome::may_raise) && is_error(code::change_loses_traces))
    return Enforcement::refused_until_confirmed;
  return Enforcement::by_severity;
}

// Returns the problem's severity once the evidence has lowered or raised it. Raising changes only
// the default, so a severity that the policy sets for the code still wins.
Severity FindingCollector::severity_of(const Diagnostic& problem, EvidenceSet evidence) const {
  const Enforcement enforcement = enforcement_of(evidence);
  if (enforcement == Enforcement::warn) return Severity::warning;
  const Severity default_severity =
      enforcement == Enforcement::refused_until_confirmed ? Severity::error : problem.severity;
  return severity_in_policy(model_, problem, default_severity);
}

// An `UnlistedFinding` is one of a file's very many problems that got no message. It has no
// evidence either, so only the policy affects its severity.
Severity FindingCollector::severity_of(const tempo::UnlistedFinding& problem) const {
  return severity_in_policy(model_, problem, problem.severity);
}

// Sets the finding's final severity and mode, and marks a problem that the stored object has too.
// If a violation ends as a warning, records the reason in `finding.excuse`.
void FindingCollector::weigh(Finding& finding) const {
  Diagnostic& problem = finding.what;
  const Outcomes outcomes(finding.evidence, write_);
  if (problem.impact == Impact::minor && has_severity_override(problem))
    problem.impact = Impact::ordinary;
  if (finding.evidence.has(Evidence::one_reading)) doubt_outage(problem);
  finding.mode = mode_of(mode_in_workload_review(finding), finding.evidence);
  const Severity severity = severity_of(problem, finding.evidence);
  const Enforcement real_enforcement =
      FindingCollector(model_, /*now=*/std::nullopt).enforcement_of(finding.evidence);
  const bool is_spared_by_dry_run =
      real_enforcement != enforcement_of(finding.evidence) &&
      severity_in_policy(model_, problem, Severity::error) == Severity::error;
  const bool needs_excuse =
      is_violation(model_, finding,
                   Outcomes(finding.evidence, Write::stored).has(Outcome::may_raise) &&
                       is_error(code::change_loses_traces));
  if (counts_as_preexisting_problem(outcomes, severity))
    lower_to_preexisting_problem_warning(model_, finding);
  else
    problem.severity = severity;
  // The severity is already final. This call is needed to clear the flags for "Tempo would stop".
  if (outcomes.has(Outcome::warns)) lower_to_warning(problem);
  if (problem.severity == Severity::warning && (needs_excuse || finding.excuse != Excuse::none))
    finding.excuse = is_spared_by_dry_run
                         ? Excuse::dry_run
                         : find_why_violation_only_warns(finding.evidence, real_enforcement);
}

// Returns the policy's suppression that turns the problem off, or null. `handling` comes from the
// rule that reports the problem.
const Suppression* FindingCollector::find_matching_suppression(const Diagnostic& problem,
                                                               std::string_view namespace_name,
                                                               const Handling& handling) const {
  if (model_.suppressions.empty() || problem.stops_tempo()) return nullptr;
  // A loss of traces needs a suppression that confirms exactly this loss. The rule has already
  // searched for such a confirmation.
  if (is_about_loss(problem)) return handling.confirmation;
  // A suppression can be limited to a tenant, a field or a namespace. The rule may override the
  // field's path.
  const Concern concern{
      .tenant = problem.tenant_name,
      .path = handling.path.empty() ? path_without_tenant(problem) : handling.path,
      .namespace_name = namespace_name};
  return find_suppression(model_.suppressions, problem.code, concern, now_);
}

bool FindingCollector::suppresses(const Diagnostic& problem) const {
  return find_matching_suppression(problem, namespace_name_, Handling()) != nullptr;
}

bool FindingCollector::suppresses(const tempo::UnlistedFinding& problem,
                                  std::string_view tenant) const {
  const Concern concern{.tenant = tenant, .namespace_name = namespace_name_};
  return problem.lift == Lift::applied ||
         (!problem.stops_tempo() &&
          find_suppression(model_.suppressions, problem.code, concern, now_) != nullptr);
}

bool FindingCollector::is_error_for(const FindingInfo& info, std::string_view tenant,
                                    std::string_view path) const {
  const Concern concern{.tenant = tenant, .path = path, .namespace_name = namespace_name_};
  return is_error(info) &&
         find_suppression(model_.suppressions, info.code, concern, now_) == nullptr;
}

// If the policy suppresses the finding about a tenant named `defaults`, the user really wants that
// tenant, and so needs its warnings.
bool FindingCollector::follows_from_name(const Diagnostic& problem) const {
  if (problem.tenant_name != "defaults" || is_error_in_policy(model_, problem)) return false;
  const bool concerns_spans = problem.code == code::overrides_no_rate_limit.code ||
                              problem.code == code::configmap_single_tenant.code;
  const Concern concern{.tenant = problem.tenant_name, .namespace_name = namespace_name_};
  return concerns_spans &&
         find_suppression(model_.suppressions, code::overrides_tenant_named_defaults.code, concern,
                          now_) == nullptr;
}

std::uint64_t FindingCollector::instructions() const {
  return cost_of(model_.suppressions);
}

}  // namespace tempo_admission::policy
