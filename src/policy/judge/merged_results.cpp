#include "policy/judge/merged_results.hpp"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

#include "policy/answer/conclusion.hpp"
#include "policy/judge/review.hpp"
#include "policy/judge/rules_for_both/checked_pair.hpp"
#include "policy/judge/rules_for_both/half_upgrade.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/comparison_cost.hpp"
#include "policy/verdict/rule_result.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::policy {
namespace {

const TextRule& rule_of(const RuleHit& hit, const Review& review) {
  return review.rules[hit.rule - review.model.services.size()];
}

// Returns a result that says only whether Tempo would load the files and run with them.
ReviewResult merge_verdicts(const CheckedPair& pair) {
  std::map<TextFormat, TempoVerdict> by_format;
  for (const RuleResult& of_rule : pair.results)
    if (of_rule.verdict.has_files)
      by_format[rule_of(of_rule.hit, pair.checked.review()).format].add(of_rule.verdict);
  ReviewResult merged;
  if (by_format.empty()) return merged;
  TempoVerdict all;
  for (const auto& [format, verdict] : by_format) {
    merged.files.push_back({format, verdict.accepts, verdict.runs});
    all.add(verdict);
  }
  merged.tempo_accepts = all.accepts;
  merged.tempo_runs = all.runs;
  merged.loaded_by = all.loaded_by;
  merged.depends_on_version = all.has_disputed_stop;
  return merged;
}

void blame_policy_for_spent_budget(WeighedFindings& weighed) {
  for (Finding& finding : weighed.findings)
    if (finding.what.code == code::yaml_too_costly.code) finding.what.hint = hint_on_costly_policy;
}

}  // namespace

ReviewResult merge_results(CheckedPair pair) {
  ReviewResult merged = merge_verdicts(pair);
  for (RuleResult& of_rule : pair.results) {
    // If Tempo is known to load all files, they were read within the budget.
    if (merged.tempo_accepts == true) blame_policy_for_spent_budget(of_rule.weighed);
    append_rule_result(std::move(of_rule), merged);
  }
  add_finding(pair.checked.review(), check_tenants_of_upgrade(pair.checked), merged);
  add_finding(pair.checked.review(), check_stranded_tenants(pair.checked, merged), merged);
  return merged;
}

void add_finding(const Review& review, std::optional<Finding> finding, ReviewResult& result) {
  if (finding) review.collector().add(*std::move(finding), result);
}

void add_object_problem(const Review& review, std::optional<Diagnostic> problem,
                        ReviewResult& result) {
  if (!problem || result.rules.empty()) return;
  const RuleHit& strictest = *std::ranges::max_element(result.rules, {}, &RuleHit::mode);
  const TextRule& rule = rule_of(strictest, review);
  review.collector().add({.rule = rule.name,
                          .mode = strictest.mode,
                          .key = rule.keys.front(),
                          .what = *std::move(problem),
                          .evidence = evidence_if(strictest.is_unlabelled, Evidence::unlabelled)},
                         result);
}

}  // namespace tempo_admission::policy
