// This file decides whether a finding refuses, warns or is dropped. That depends on the policy's
// severities and suppressions, and on the evidence: what the rule knows about its finding, such as
// that the fault is old or uncertain.
#include "tempo_admission/policy/finding_collector.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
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

namespace tempo_admission::policy {
namespace {

// An outcome is what one piece of evidence does to a finding.
enum class Outcome : std::uint8_t {
  counts,       // It has the severity of its code.
  as_loss,      // It is an error if the policy refuses change/loses-traces.
  as_unknown,   // It counts only if the policy refuses change/not-known, and else warns.
  warns,        // It warns whatever its severity, and no longer says that Tempo would stop.
  tolerated,    // It is old: it warns, and still says whether Tempo would stop.
  old_error,    // It is tolerated if it would be an error, and else counts.
  old_warning,  // It is tolerated if it would be a warning, and else counts.
  dropped,      // It is not reported.
  unenforced    // It counts, in no higher mode than warn.
};

// A row has the outcomes of one kind of evidence. With the policy's strictUpdates, a write is
// judged by the state that it leaves, even if the next write may repair that. A dry run is often
// treated more mildly, because it has not stored the other objects of the same change.
struct EvidenceRow {
  Evidence evidence;
  Outcome lenient, lenient_dry_run, strict, strict_dry_run;
};

constexpr auto evidence_table = [] {
  using enum Outcome;
  // clang-format off
  return std::to_array<EvidenceRow>({
      //                            without strictUpdates     with strictUpdates
      //                            stored       dry run      stored       dry run
      {Evidence::workload,          counts,      warns,       counts,      warns},
      {Evidence::neighbour,         as_unknown,  as_unknown,  counts,      warns},
      {Evidence::incomplete,        warns,       warns,       counts,      counts},
      {Evidence::unverifiable,      counts,      counts,      as_loss,     as_loss},
      {Evidence::unread_neighbour,  counts,      counts,      as_loss,     counts},
      {Evidence::one_reading,       warns,       warns,       warns,       warns},
      {Evidence::unlabelled,        unenforced,  unenforced,  unenforced,  unenforced},
      {Evidence::advice,            warns,       warns,       warns,       warns},
      {Evidence::retention_limit,   counts,      counts,      counts,      counts},
      {Evidence::inherited,         counts,      counts,      counts,      counts},
      {Evidence::stored_file,       counts,      warns,       counts,      warns},
      {Evidence::unchecked_secret,  dropped,     dropped,     warns,       warns},
      {Evidence::old,               tolerated,   tolerated,   tolerated,   tolerated},
      {Evidence::no_worse,          old_error,   old_error,   old_error,   old_error},
      {Evidence::kept_by_edit,      old_warning, old_warning, old_warning, old_warning},
      {Evidence::old_annotation,    warns,       warns,       warns,       warns},
      {Evidence::outage,            counts,      counts,      as_loss,     as_loss},
      {Evidence::undo,              warns,       warns,       warns,       warns},
      {Evidence::confirmed,         counts,      counts,      counts,      counts},
      {Evidence::protects_no_pod,   warns,       warns,       warns,       warns},
      {Evidence::awaits_config_map, counts,      counts,      counts,      counts},
  });
  // clang-format on
}();

// This set has the table's outcomes for all the evidence of one finding.
class Outcomes {
 public:
  Outcomes(EvidenceSet evidence, const Model& model, Write write) {
    if (evidence.empty()) return;
    for (const EvidenceRow& row : evidence_table) {
      if (!evidence.has(row.evidence)) continue;
      const Outcome stored = model.has_strict_updates ? row.strict : row.lenient;
      const Outcome dry_run = model.has_strict_updates ? row.strict_dry_run : row.lenient_dry_run;
      bits_ |= bit_of(write == Write::stored ? stored : dry_run);
    }
  }

  [[nodiscard]] bool has(Outcome outcome) const { return (bits_ & bit_of(outcome)) != 0; }

 private:
  static unsigned bit_of(Outcome outcome) { return 1U << static_cast<unsigned>(outcome); }

  unsigned bits_ = 0;
};

Severity severity_in_policy(const Model& model, const auto& problem, Severity default_severity) {
  if (problem.stops_tempo()) return Severity::error;
  const auto chosen = model.severities.find(problem.code);
  return chosen == model.severities.end() ? default_severity : chosen->second;
}

std::string_view path_without_tenant(const Diagnostic& problem) {
  const std::string_view path = problem.path;
  const bool starts_with_tenant =
      !problem.tenant_name.empty() && path.starts_with(problem.tenant_name);
  return starts_with_tenant ? path.substr(std::min(problem.tenant_name.size() + 1, path.size()))
                            : path;
}

}  // namespace

FindingCollector FindingCollector::for_rollout(Mode mode) const {
  FindingCollector collector = *this;
  collector.rollout_mode_ = mode;
  return collector;
}

// A rollout is the write of an object that starts pods. A finding that stops Tempo takes the
// rollout's mode, even if the file's own rule only warns. A loss of traces keeps its own mode if
// rollouts at least warn. Any other finding takes the milder of the two modes.
Mode FindingCollector::mode_in_rollout(const Finding& finding) const {
  if (!rollout_mode_) return finding.mode;
  if (finding.what.stops_tempo()) return *rollout_mode_;
  if (is_about_loss(finding.what) && *rollout_mode_ >= Mode::warn) return finding.mode;
  return under_ceiling(finding.mode, *rollout_mode_);
}

void FindingCollector::weigh(Finding& finding) const {
  Diagnostic& problem = finding.what;
  const Outcomes outcomes(finding.evidence, model_, write_);
  const Severity severity = severity_of(problem, finding.evidence);
  const bool is_old =
      outcomes.has(Outcome::tolerated) ||
      outcomes.has(severity == Severity::error ? Outcome::old_error : Outcome::old_warning);
  if (is_old) {
    finding.evidence.add(Evidence::old);
    problem.is_old = true;
    // The flag marks an error that passes only because the stored object has it too.
    problem.is_tolerated |= severity_of(problem) == Severity::error;
  }
  finding.mode = mode_of(mode_in_rollout(finding), finding.evidence);
  problem.severity = is_old ? Severity::warning : severity;
  if (outcomes.has(Outcome::warns)) lower_to_warning(problem);
}

bool FindingCollector::drops(EvidenceSet evidence) const {
  return Outcomes(evidence, model_, write_).has(Outcome::dropped);
}

// Any reason to only warn wins over a reason to confirm.
Enforcement FindingCollector::enforcement_of(EvidenceSet evidence) const {
  const Outcomes outcomes(evidence, model_, write_);
  if (outcomes.has(Outcome::tolerated) || outcomes.has(Outcome::warns) ||
      (outcomes.has(Outcome::as_unknown) && !is_error(code::change_not_known)))
    return Enforcement::warn;
  const bool needs_confirmation =
      outcomes.has(Outcome::as_loss) && is_error(code::change_loses_traces);
  return needs_confirmation ? Enforcement::confirm : Enforcement::by_severity;
}

Mode FindingCollector::mode_of(Mode rule_mode, EvidenceSet evidence) const {
  const bool is_unenforced = Outcomes(evidence, model_, write_).has(Outcome::unenforced);
  return is_unenforced ? under_ceiling(rule_mode, Mode::warn) : rule_mode;
}

Severity FindingCollector::severity_of(const Diagnostic& problem, EvidenceSet evidence) const {
  const Enforcement enforcement = enforcement_of(evidence);
  if (enforcement == Enforcement::warn) return Severity::warning;
  return severity_in_policy(
      model_, problem, enforcement == Enforcement::confirm ? Severity::error : problem.severity);
}

Severity FindingCollector::severity_of(const tempo::UnlistedFinding& problem) const {
  return severity_in_policy(model_, problem, problem.severity);
}

bool FindingCollector::is_error(const FindingInfo& info) const {
  return severity_of(diagnostic(info, Position(), "")) == Severity::error;
}

const Suppression* FindingCollector::suppression_of(const Diagnostic& problem,
                                                    std::string_view namespace_name,
                                                    const Handling& handling) const {
  if (model_.suppressions.empty() || problem.stops_tempo()) return nullptr;
  if (is_about_loss(problem)) return handling.confirmation;
  const Concern concern{
      .tenant = problem.tenant_name,
      .path = handling.path.empty() ? path_without_tenant(problem) : handling.path,
      .namespace_name = namespace_name};
  return find_suppression(model_.suppressions, problem.code, concern, now_);
}

bool FindingCollector::suppresses(const Diagnostic& problem) const {
  return suppression_of(problem, namespace_name_, Handling()) != nullptr;
}

bool FindingCollector::suppresses(const tempo::UnlistedFinding& problem,
                                  std::string_view tenant) const {
  const Concern concern{.tenant = tenant, .namespace_name = namespace_name_};
  return !problem.stops_tempo() &&
         find_suppression(model_.suppressions, problem.code, concern, now_) != nullptr;
}

bool FindingCollector::is_error_for(const FindingInfo& info, std::string_view tenant,
                                    std::string_view path) const {
  const Concern concern{.tenant = tenant, .path = path, .namespace_name = namespace_name_};
  return is_error(info) &&
         find_suppression(model_.suppressions, info.code, concern, now_) == nullptr;
}

// A tenant named `defaults` is probably a mistake, and has a finding of its own. Warnings about its
// spans add nothing, unless the policy suppresses that finding.
bool FindingCollector::follows_from_name(const Diagnostic& problem) const {
  if (problem.tenant_name != "defaults" || severity_of(problem) == Severity::error) return false;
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
