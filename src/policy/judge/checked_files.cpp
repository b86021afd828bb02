#include "policy/judge/checked_files.hpp"

#include <algorithm>
#include <set>
#include <utility>
#include <vector>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/files/files_of_write.hpp"
#include "policy/judge/files/selecting_rules.hpp"
#include "policy/judge/files/tempo_file.hpp"
#include "policy/judge/files/unlabelled.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/retention.hpp"
#include "policy/judge/tenant_rules/own_tenants.hpp"
#include "policy/judge/tenant_rules/owners_and_immutability.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/verdict/rule_result.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::policy {
namespace {

bool keeps_its_files(const ConfigMapUnderRule& config_map) {
  return config_map.was_selected && std::ranges::all_of(config_map.rule.keys, [&](const auto& key) {
           return std::ranges::equal(
               config_map.readings.after.texts(key), config_map.readings.before.texts(key),
               [](const auto& now, const auto& old) { return old.is_same(now); });
         });
}

// Work stops silently where the budget ends. Whatever spent it, the rule has not seen all of the
// new object, and must say so.
void note_spent_effort(ConfigMapUnderRule& config_map) {
  TenantFindings& findings = config_map.findings;
  const Effort& effort = config_map.readings.after.effort();
  if (!effort.is_spent() || findings.covers_spent_effort()) return;
  const bool is_old = config_map.has_ratchet() && keeps_its_files(config_map);
  findings.note(config_map.rule.keys.front(), yaml::too_costly(effort, {}),
                evidence_if(is_old, Evidence::old));
}

void run_rule(ConfigMapUnderRule& config_map) {
  config_map.findings.mark_broken_limits(config_map.evidence_of_undo(config_map.rule));
  kind_of(config_map.rule.format).check(config_map);
  warn_of_unknown_owner(config_map);
  note_spent_effort(config_map);
  if (!config_map.checks_only_changes()) note_retention(config_map);
  check_owners_and_immutability(config_map);
}

// These rules only guess that the object is theirs, so they get the budget that is left. They skip
// the kinds of file that a selected rule has checked.
void run_rules_for_unlabelled_files(SelectedRules& rules) {
  const Review& review = rules.review;
  if (review.request.operation == kube::Operation::remove) return;
  std::set<TextFormat> checked_formats;
  for (const auto& [index, evaluation] : rules.by_index)
    checked_formats.insert(evaluation.rule.format);
  for (const TextRule& rule : review.rules) {
    if (checked_formats.contains(rule.format) || !is_for_request(rule, review) ||
        !is_unlabelled_under(review.model, rule, review.request, rules.files.readings().after))
      continue;
    ConfigMapUnderRule guess{.review = review,
                             .rule = rule,
                             .request = review.request,
                             .readings = rules.files.readings(),
                             .files = rules.files,
                             .is_selected = true,
                             .is_unlabelled = true};
    const auto index = guess.rule_index();
    ConfigMapUnderRule& evaluation = rules.by_index.emplace(index, std::move(guess)).first->second;
    run_rule(evaluation);
    evaluation.changes.clear();  // Nothing was compared with the stored object.
  }
}

}  // namespace

CheckedFiles check_each_file(SelectedRules rules) {
  for (const bool is_enforced : {true, false})
    for (auto& [index, evaluation] : rules.by_index)
      if ((evaluation.rule.mode == Mode::enforce) == is_enforced) run_rule(evaluation);
  run_rules_for_unlabelled_files(rules);
  return CheckedFiles(std::move(rules));
}

CheckedFiles::CheckedFiles(SelectedRules rules) : rules_(std::move(rules)) {
  for (const auto& [index, evaluation] : rules_.by_index)
    if (!evaluation.checks_only_changes()) evaluations_.push_back(&evaluation);
}

const ConfigMapUnderRule* CheckedFiles::find_rule_evaluation(TextFormat format) const {
  const ConfigMapUnderRule* first_match = nullptr;
  for (const ConfigMapUnderRule* evaluation : evaluations_) {
    if (evaluation->rule.format != format) continue;
    if (evaluation->was_selected) return evaluation;
    if (first_match == nullptr) first_match = evaluation;
  }
  return first_match;
}

TempoFile CheckedFiles::get_from_reviewed_object(TextFormat format, Side side) const {
  const ConfigMapUnderRule* evaluation = find_rule_evaluation(format);
  if (evaluation == nullptr) return {.format = format};
  return files().under(*evaluation, side,
                       files().parse_cache_for(side).first_text(evaluation->rule));
}

FileChange CheckedFiles::get_from_reviewed_object() const {
  const auto pair_on = [this](Side side) {
    return FilePair{.config = get_from_reviewed_object(TextFormat::config, side),
                    .overrides = get_from_reviewed_object(TextFormat::overrides, side)};
  };
  return {.before = pair_on(Side::stored), .after = pair_on(Side::written)};
}

TempoFile CheckedFiles::find(TextFormat format, Side side) const {
  if (find_rule_evaluation(format) != nullptr) return get_from_reviewed_object(format, side);
  if (review().neighbour != nullptr) return files().in_neighbour(format);
  const ConfigMapUnderRule* other_evaluation =
      find_rule_evaluation(other_tempo_file_format(format));
  return other_evaluation != nullptr ? files().in_setup(format, other_evaluation->new_version)
                                     : TempoFile{.format = format};
}

TenantFindings& CheckedFiles::findings_of(const ConfigMapUnderRule& evaluation) {
  return rules_.by_index.at(evaluation.rule_index()).findings;
}

void CheckedFiles::add(std::vector<AssignedFinding> findings) {
  for (AssignedFinding& assigned : findings)
    rules_.by_index.at(assigned.rule_index)
        .findings.add(std::move(assigned.finding), assigned.handling);
}

std::vector<RuleResult> CheckedFiles::close() {
  std::vector<RuleResult> results;
  for (auto& [index, evaluation] : rules_.by_index) results.push_back(evaluation.close());
  return results;
}

}  // namespace tempo_admission::policy
