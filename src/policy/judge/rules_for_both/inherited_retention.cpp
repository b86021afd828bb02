// The policy can limit how long tenants keep their traces, as in `retention: [{min: 30d}]`. A
// tenant without a retention in the overrides file inherits one, usually from tempo.yaml, so only
// both files together show whether that tenant meets the limit.
//
// This check runs after the policy's rules. Each rule has left an evaluation (ConfigMapUnderRule),
// which is the reviewed ConfigMap with that rule's findings. Its `readings` are two parsers, for
// the files `before` and `after` the write. Each parser has a budget of work, called its effort.
#include "policy/judge/rules_for_both/inherited_retention.hpp"

#include <algorithm>
#include <cstddef>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "policy/change/retention_and_storage.hpp"
#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/neighbour.hpp"
#include "policy/judge/files/object_files.hpp"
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

ConfigMapUnderRule* first_evaluation_of_format(TextFormat format,
                                               std::span<ConfigMapUnderRule* const> evaluations) {
  const auto match = std::ranges::find(
      evaluations, format,
      [](const ConfigMapUnderRule* evaluation) { return evaluation->rule.format; });
  return match == evaluations.end() ? nullptr : *match;
}

// Returns false for a creation, and for an update of an object that the rule did not select before.
bool has_stored_files_to_compare(const ConfigMapUnderRule& evaluation) {
  return evaluation.was_selected;
}

// Returns the policy's limits on retention for this namespace. A limit for some tenants, such as
// "archive-*", is restricted to their entries if no default retention could meet all limits.
std::vector<Limit> reconciled_retention_limits(const ConfigMapUnderRule& evaluation) {
  return with_a_possible_default(evaluation.limits_here(evaluation.model.retention));
}

// Checks the two files against the policy's limits on retention, and adds the findings to
// `evaluation`. A finding that any of `evaluations` already has is not repeated.
class InheritedRetention {
 public:
  InheritedRetention(ConfigMapUnderRule& evaluation,
                     std::span<ConfigMapUnderRule* const> evaluations)
      : evaluation_(evaluation) {
    for (const ConfigMapUnderRule* finished : evaluations)
      for (const Finding& finding : finished->decision.findings)
        if (finding.evidence.has(Evidence::retention_limit)) remember_if_new(finding);
  }

  // Checks a ConfigMap that holds both files.
  void check_in_one_object(const ObjectFiles& before, const ObjectFiles& after) {
    // A creation needs no further check, because the rules had both new files at hand. But an
    // update can remove a tenant's entry, so that its 90 days drop to a default of 14 days. Only
    // the stored files still name that tenant.
    if (!has_stored_files_to_compare(evaluation_)) return;
    Effort& budget = evaluation_.readings.after.effort();
    if (!after.has_config() || budget.is_spent()) return;
    check(before, after, budget);
    if (budget.is_spent())
      add_finding(evaluation_.rule.mode, {.diagnostic = yaml::too_costly(budget, Position())});
  }

  // Checks a ConfigMap that holds only one of the files. The other file is in the neighbour, a
  // ConfigMap that the webhook has fetched, and that the writer may have no right to read.
  void check_with_neighbour(Neighbour& neighbour, const ObjectFiles& before,
                            const ObjectFiles& after) {
    const bool is_fetched = neighbour.stored.object().present();
    if (!is_fetched) return;
    // The rules are done with the old files, so their unused budget can help with a large
    // neighbour.
    neighbour.effort.take_rest_of(evaluation_.readings.before.effort());
    const ObjectFile fetched_file =
        file_of_neighbour(evaluation_.review, evaluation_.readings.after);
    const ObjectFiles both_before = before.beside(fetched_file);
    const ObjectFiles both_after = after.beside(fetched_file);
    const bool is_read = fetched_file.text != nullptr && !both_after.is_unreadable();
    fetched_format_ = neighbour.rule.format;
    if (is_read) check(both_before, both_after, neighbour.effort);
    // This flag makes the review tell the writer that the neighbour could not be read.
    if (!is_read || neighbour.effort.is_spent()) neighbour.was_needed_in_vain = true;
  }

 private:
  // Checks the files against each limit, as long as the budget lasts.
  void check(const ObjectFiles& stored, const ObjectFiles& written, Effort& budget) {
    const auto& model = evaluation_.model;
    // The check is paid for in advance: instructions() estimates its cost in CPU instructions.
    if (!budget.spend(steps_of(stored.instructions(model) + written.instructions(model)),
                      checking_retention))
      return;
    const RetentionAndStorage before = stored.state();
    const RetentionAndStorage after = written.state();
    if (!after.has_all_entries()) return;
    // The path in tempo.yaml may show that Tempo gets its overrides from some other ConfigMap.
    if (fetched_format_ && !evaluation_.review.neighbour->is_paired_for(after.overrides_path))
      return;
    key_ = written.key_of(evaluation_.rule.format);
    const RetentionChange change{
        .before = has_stored_files_to_compare(evaluation_) ? &before : nullptr,
        .after = after,
        .fetched = fetched_format_};
    for (const Limit& limit : reconciled_retention_limits(evaluation_)) {
      if (!pay_for_limit(limit, after, model, budget)) return;
      findings_of_limit_ = 0;
      check_inherited_retention(limit, change, [&](RetentionFinding violation) {
        return add_finding(limit.mode, std::move(violation));
      });
      // The check also went through the stored entries, to find the removed ones.
      if (!pay_for_limit(limit, before, model, budget)) return;
    }
  }

  // Reports the violation, and returns whether more findings are wanted for the current limit.
  bool add_finding(Mode mode, RetentionFinding violation) {
    // A rule with a ratchet tolerates a violation that was there before this write.
    if (violation.is_old && evaluation_.has_ratchet_in(mode)) return true;
    // The evidence says what the finding rests on, from which the collector derives its severity.
    EvidenceSet evidence{Evidence::retention_limit, Evidence::inherited};
    constexpr Evidence rests_on_fetched_file = Evidence::stored_file;
    if (fetched_format_) evidence.add(rests_on_fetched_file);
    violation.diagnostic.tenant_name = violation.tenant;
    Finding finding =
        evaluation_.findings.finding(mode, key_, std::move(violation.diagnostic), evidence);
    if (remember_if_new(finding) &&
        evaluation_.findings.collector().add(std::move(finding), evaluation_.decision,
                                             {.path = retention_path}))
      ++findings_of_limit_;
    // The number of findings must not reveal how many tenants the neighbour has.
    const bool are_tenants_fetched = fetched_format_ == TextFormat::overrides;
    return findings_of_limit_ < (are_tenants_fetched ? 1 : max_findings);
  }

  // Returns false if an earlier finding has the same mode, code and tenant.
  bool remember_if_new(const Finding& finding) {
    return reported_.emplace(finding.mode, finding.what.code, finding.what.tenant_name).second;
  }

  ConfigMapUnderRule& evaluation_;
  std::string key_ = evaluation_.rule.keys.front();  // Findings are reported at this data key.
  // This is the kind of file that comes from the neighbour, if any does.
  std::optional<TextFormat> fetched_format_;
  // The mode, the code and the tenant of each finding so far.
  std::set<std::tuple<Mode, std::string, std::string>> reported_;
  std::size_t findings_of_limit_ = 0;  // The count starts again for each limit.
};

}  // namespace

void note_inherited_retention(std::span<ConfigMapUnderRule* const> evaluations) {
  ConfigMapUnderRule* config_evaluation =
      first_evaluation_of_format(TextFormat::config, evaluations);
  ConfigMapUnderRule* overrides_evaluation =
      first_evaluation_of_format(TextFormat::overrides, evaluations);
  // The findings point at tenants' entries, so they go to the overrides file if the object has it.
  ConfigMapUnderRule* evaluation =
      overrides_evaluation != nullptr ? overrides_evaluation : config_evaluation;
  const bool has_new_object_to_check = evaluation != nullptr && evaluation->judges_new();
  if (!has_new_object_to_check || evaluation->limits_here(evaluation->model.retention).empty())
    return;
  const auto [before, after] =
      files_of_write(config_evaluation, overrides_evaluation, evaluation->readings);
  // Unchanged files can have only old violations, which a ratchet tolerates.
  const bool is_all_tolerated = has_stored_files_to_compare(*evaluation) &&
                                evaluation->has_ratchet() && before.is_same(after);
  if (is_all_tolerated || after.is_unreadable()) return;
  InheritedRetention retention(*evaluation, evaluations);
  if (Neighbour* neighbour = evaluation->review.neighbour)
    retention.check_with_neighbour(*neighbour, before, after);
  else
    retention.check_in_one_object(before, after);
}

}  // namespace tempo_admission::policy
