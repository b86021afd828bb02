#include "policy/judge/rules_for_both/inherited_retention.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/checked_files.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/rules_for_both/retention.hpp"
#include "policy/judge/rules_for_both/retention_limits.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the policy's limits on retention for this namespace, with their conflicts resolved. If no
// default retention could meet all limits, a limit for a pattern such as "archive-*" applies only
// to tenants that have an entry.
std::vector<Limit> retention_limits_without_conflicts(const ConfigMapUnderRule& evaluation) {
  return resolve_conflicts_over_default_retention(
      evaluation.limits_here(evaluation.model.retention));
}

// Checks the two files against the policy's limits on retention, and adds the findings to
// `findings`. A finding that any rule already has is not repeated.
class InheritedRetentionChecker {
 public:
  InheritedRetentionChecker(const CheckedFiles& checked, const ConfigMapUnderRule& evaluation,
                            TenantFindings& findings)
      : checked_(checked), evaluation_(evaluation), findings_(findings) {}

  // Checks the retentions if no second ConfigMap is fetched. Tempo's other file is then in the same
  // ConfigMap, or the caller has supplied it.
  void check_with_files_at_hand(const FileChange& object_change) {
    // Only an update needs this check, because it can remove a tenant's entry, so that a retention
    // of 90 days drops to a default of 14 days. The rules miss that, because they look only at the
    // tenants in the new files.
    if (!evaluation_.was_selected) return;
    Effort& budget = evaluation_.readings.after.effort();
    const TempoFile other_file =
        checked_.find(other_tempo_file_format(evaluation_.rule.format), Side::written);
    const FileChange files = other_file.origin == TempoFile::Origin::setup
                                 ? object_change.with_unchanged_file(other_file)
                                 : object_change;
    if (!files.after.has_config() || budget.is_spent()) return;
    check_files(files, budget);
    if (budget.is_spent())
      add_finding(evaluation_.rule.mode, {.diagnostic = yaml::too_costly(budget, Position())});
  }

  void check_with_neighbour(Neighbour& neighbour, const FileChange& object_change,
                            Effort& stored_budget) {
    if (!neighbour.stored.object().present()) return;
    fetched_format_ = neighbour.rule.format;
    if (const auto files =
            complete_from_neighbour(object_change, checked_.files(), neighbour, stored_budget))
      check_files(*files, neighbour.effort);
    if (neighbour.effort.is_spent()) neighbour.should_report_unread = true;
  }

 private:
  // Checks the files against each limit, as long as the budget lasts.
  void check_files(const FileChange& files, Effort& budget) {
    const auto& [stored_files, new_files] = files;
    const auto& model = evaluation_.model;
    // The budget is charged in advance with the estimated cost of the check.
    if (!budget.spend(steps_of(stored_files.estimate_cpu_instructions(model) +
                               new_files.estimate_cpu_instructions(model)),
                      retention_check_activity))
      return;
    const RetentionAndStorage before = stored_files.retention_and_storage(evaluation_.review.setup);
    const RetentionAndStorage after = new_files.retention_and_storage(evaluation_.review.setup);
    if (!after.are_all_tenants_known() ||
        !evaluation_.files.is_same_installation(after.overrides_path))
      return;
    key_ = new_files.file(evaluation_.rule.format).key;
    const RetentionChange change{.before = evaluation_.was_selected ? &before : nullptr,
                                 .after = after,
                                 .fetched = fetched_format_};
    for (const Limit& limit : retention_limits_without_conflicts(evaluation_)) {
      if (!charge_for_retention_check(limit, after, model, budget)) return;
      check_inherited_retention(limit, change, [&](RetentionFinding violation) {
        return add_finding(limit.mode, std::move(violation));
      });
      // The check also searched the stored entries for removed tenants, so that is charged too.
      if (!charge_for_retention_check(limit, before, model, budget)) return;
    }
  }

  // Reports the violation, and returns whether more findings are wanted for the current limit.
  bool add_finding(Mode mode, RetentionFinding violation) {
    // Skip a violation that was there before this write, if the rule tolerates old errors.
    if (violation.is_old && evaluation_.has_ratchet_in(mode)) return true;
    EvidenceSet evidence{Evidence::retention_limit, Evidence::inherited};
    if (fetched_format_) evidence.add(Evidence::fetched_file);
    evidence.add(evidence_of_undo(evaluation_, violation.diagnostic, RetentionSource::both_files));
    violation.diagnostic.tenant_name = violation.tenant;
    Finding finding{
        .mode = mode, .key = key_, .what = std::move(violation.diagnostic), .evidence = evidence};
    const bool is_reported = mark_reported_if_new(finding) &&
                             findings_.add(std::move(finding), {.path = retention_path});
    // If the tenants come from a fetched ConfigMap, stop after one finding. The number of findings
    // must not reveal how many tenants that ConfigMap has.
    const bool are_tenants_fetched = fetched_format_ == TextFormat::overrides;
    return !is_reported || !are_tenants_fetched;
  }

  // Returns false if an earlier finding has the same mode, code and tenant.
  bool mark_reported_if_new(const Finding& finding) {
    std::tuple identity(finding.mode, finding.what.code, finding.what.tenant_name);
    const auto has_it = [&](const ConfigMapUnderRule* evaluation) {
      return evaluation->broken_retentions.contains(identity);
    };
    return std::ranges::none_of(checked_.evaluations(), has_it) &&
           reported_.insert(std::move(identity)).second;
  }

  const CheckedFiles& checked_;
  const ConfigMapUnderRule& evaluation_;
  TenantFindings& findings_;
  std::string key_ = evaluation_.rule.keys.front();  // Findings are reported at this data key.
  // The kind of file that comes from a fetched ConfigMap, if any does.
  std::optional<TextFormat> fetched_format_;
  // The mode, the code and the tenant of each of this check's findings.
  std::set<std::tuple<Mode, std::string, std::string>> reported_;
};

}  // namespace

void note_inherited_retention(CheckedFiles& checked, Effort& stored_budget) {
  // The findings point at tenants' entries, so they are reported on the overrides file if the
  // object has one.
  const ConfigMapUnderRule* evaluation = checked.find_rule_evaluation(TextFormat::overrides);
  if (evaluation == nullptr) evaluation = checked.find_rule_evaluation(TextFormat::config);
  if (evaluation == nullptr || !evaluation->judges_new() ||
      evaluation->limits_here(evaluation->model.retention).empty())
    return;
  const FileChange change = checked.get_from_reviewed_object();
  // Unchanged files can have only old violations. Skip them if the rule tolerates old errors.
  const bool is_all_tolerated =
      evaluation->was_selected && evaluation->has_ratchet() && change.before.is_same(change.after);
  if (is_all_tolerated || change.after.is_unreadable()) return;
  InheritedRetentionChecker checker(checked, *evaluation, checked.findings_of(*evaluation));
  if (Neighbour* neighbour = evaluation->review.neighbour)
    checker.check_with_neighbour(*neighbour, change, stored_budget);
  else
    checker.check_with_files_at_hand(change);
}

}  // namespace tempo_admission::policy
