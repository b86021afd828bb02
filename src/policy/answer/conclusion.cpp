// Several rules of the policy may check the same object. This file merges their findings into one
// decision, and prepares the findings for printing. Each finding has the mode of its rule.
#include "policy/answer/conclusion.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "policy/answer/answer.hpp"
#include "policy/model/model.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/verdict/excuses.hpp"
#include "policy/verdict/rule_result.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/disclosure.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {
namespace {

// Several rules may select the same file, and each then reports the same Tempo errors. This keeps
// only the finding of the rule with the strictest mode.
void drop_cross_rule_duplicates(std::vector<Finding>& findings) {
  // The severity is part of the key, because one rule may only warn about a problem that another
  // rule refuses.
  const auto identity = [](const Finding& finding) {
    return std::pair(rule_independent_finding_key(finding), finding.what.severity);
  };
  std::map<decltype(identity(findings.front())), const Finding*> strictest;
  for (const Finding& finding : findings) {
    const Finding*& strictest_finding = strictest[identity(finding)];
    if (strictest_finding == nullptr || finding.mode > strictest_finding->mode)
      strictest_finding = &finding;
  }
  std::vector<Finding> unique_findings;
  std::set<std::string_view> rules_with_duplicates;
  for (const Finding& finding : findings) {
    const bool is_duplicate = strictest[identity(finding)]->rule != finding.rule;
    // A finding with `omitted` is a summary that counts a rule's further findings. If some of the
    // rule's findings were dropped as duplicates, that count may be too high, so it is removed.
    if (finding.omitted && !rules_with_duplicates.contains(finding.rule))
      unique_findings.push_back(finding);
    else if (is_duplicate)
      rules_with_duplicates.insert(finding.rule);
    else
      unique_findings.push_back(finding.omitted ? with_omitted(finding, {.is_cut = true})
                                                : finding);
  }
  findings = std::move(unique_findings);
}

// Findings are collected per object, but people read them per rule.
void sort_findings_by_rule(const Policy& policy, Decision& decision) {
  std::ranges::stable_sort(decision.findings, {}, [&](const Finding& finding) {
    return std::ranges::find(policy.rules(), finding.rule, &Policy::RuleName::name);
  });
}

// Records which rules would refuse the request if their mode were `enforce`.
void mark_rules_that_would_deny(const Policy& policy, Decision& decision) {
  for (auto& hit : decision.rules)
    hit.would_deny = std::ranges::any_of(decision.findings, [&](const Finding& finding) {
      return hit.rule < policy.rules().size() && denies_if_enforced(finding) &&
             finding.rule == policy.rules()[hit.rule].name;
    });
}

// Attaches the rule's `reason`, which often says whom to ask, to the rule's errors. Every error
// gets it in `reason_of_rule`, for the webhook's response. Reports should show it only once, so
// only one hint gets it: that of the first policy violation with the strictest mode.
void attach_rule_reason(const auto& rule, std::vector<Finding>& findings) {
  if (rule.reason.empty()) return;
  Finding* first_violation = nullptr;
  bool is_in_a_hint = false;
  for (Finding& finding : findings) {
    if (finding.what.severity != Severity::error || finding.rule != rule.name) continue;
    finding.reason_of_rule = rule.reason;
    is_in_a_hint |= is_one_of(rule.reason, finding.what.reasons);
    if (breaks_a_demand(finding) &&
        (first_violation == nullptr || finding.mode > first_violation->mode))
      first_violation = &finding;
  }
  if (first_violation != nullptr && !is_in_a_hint) add_reason(first_violation->what, rule.reason);
}

// Removes the suggestions on how to confirm a loss of traces, if the write also violates a
// retention limit of the policy. Confirming would not help: the write would still be refused, and
// the corrected write needs a different confirmation.
void drop_confirmation_hints_if_retention_refused(std::vector<Finding>& findings) {
  if (std::ranges::none_of(findings, denies_for_retention)) return;
  for (Finding& finding : findings)
    finding.loss.confirmation = finding.loss.owners_entry = std::string();
}

std::string_view describe_if_error_is_old_or_reverted(const Finding& finding) {
  const EvidenceSet evidence = finding.evidence;
  if (evidence.has(Evidence::old)) return "it was already present before this change";
  if (finding.excuse == Excuse::improvement) return note_on_improvement;
  if (finding.what.severity != Severity::error) return {};
  if (evidence.has(Evidence::kept_by_edit) &&
      is_one_of(finding.what.code,
                {code::tenants_name_denied.code, code::tenants_name_reserved.code}))
    return "an edit may only lower this tenant's quotas, until the policy's tenantIds allow its "
           "name";
  if (evidence.has(Evidence::kept_by_edit) && finding.what.tenant_name.empty()) return {};
  // If an old error stops Tempo, every edit must fix it, even an edit that only lowers quotas.
  if (evidence.has(Evidence::kept_by_edit))
    return finding.what.stops_tempo()
               ? "the error is already present, but any edit of the file must fix it"
               : "the violation is already present, but this edit of the tenant must fix it, or "
                 "only lower quotas";
  if (evidence.has(Evidence::just_corrected))
    return "this value was just corrected in the cluster, so change it in Git too";
  return {};
}

// Adds to the hint that the stored object has the same problem, or that it was just fixed there.
void add_old_error_note_to_hint(Finding& finding) {
  if (const std::string_view note = describe_if_error_is_old_or_reverted(finding); !note.empty())
    start_hint_with(finding.what, note);
}

// Explains in the hint that the finding only warns because the write undoes the last change.
// Findings about lost traces already have such a hint.
void replace_hint_if_undo(Finding& finding) {
  if (!finding.evidence.has(Evidence::undo) || is_about_loss(finding.what)) return;
  finding.what.hint = "this is only a warning, because it undoes the last change";
  finding.what.reasons.clear();
}

}  // namespace

void append_rule_result(RuleResult of_rule, ReviewResult& merged) {
  WeighedFindings& weighed = of_rule.weighed;
  if (std::ranges::count(merged.rules, of_rule.hit.rule, &RuleHit::rule) == 0)
    merged.rules.push_back(of_rule.hit);
  for (Finding& finding : weighed.findings) {
    replace_hint_if_undo(finding);
    add_old_error_note_to_hint(finding);
  }
  for (SuppressedFinding& suppressed : weighed.suppressed)
    add_old_error_note_to_hint(suppressed.finding);
  // Each file may report that Tempo's version is newer than this program knows. Once is enough.
  std::erase_if(weighed.findings, [&](const Finding& added) {
    return added.what.code == code::tempo_version_newer.code &&
           std::ranges::any_of(merged.findings, [&](const Finding& earlier) {
             return earlier.what.message == added.what.message && earlier.mode >= added.mode &&
                    earlier.what.severity >= added.what.severity;
           });
  });
  if (merged.findings.empty())
    merged.findings = std::move(weighed.findings);
  else
    std::ranges::move(weighed.findings, std::back_inserter(merged.findings));
  std::ranges::move(weighed.suppressed, std::back_inserter(merged.suppressed));
  merged.suppressed_count += weighed.suppressed_count;
  if (!weighed.excused.empty()) append_excuses(std::move(weighed.excused), merged.excused);
  std::ranges::move(of_rule.changes, std::back_inserter(merged.changes));
  merged.lacks_changes |= of_rule.lacks_changes;
  if (!of_rule.tempo_version) return;
  merged.tempo_version = of_rule.tempo_version;
  merged.tempo_version_from = of_rule.tempo_version_from;
  merged.tempo_fit = of_rule.tempo_fit;
}

Decision conclude(const Policy& policy, ReviewResult result) {
  Decision decision{std::move(result)};
  for (const TextRule& rule : policy.model().texts) attach_rule_reason(rule, decision.findings);
  for (const auto& rule : policy.model().services) attach_rule_reason(rule, decision.findings);
  redact_credentials(decision.findings);
  for (auto& suppressed : decision.suppressed) redact_credentials(suppressed.finding);
  if (decision.findings.empty()) return decision;
  drop_confirmation_hints_if_retention_refused(decision.findings);
  mark_rules_that_would_deny(policy, decision);
  if (decision.rules.size() > 1) {
    sort_findings_by_rule(policy, decision);
    drop_cross_rule_duplicates(decision.findings);
  }
  decision.allowed = std::ranges::none_of(decision.findings, denies);
  if (!decision.allowed) decision.patch.clear();
  return decision;
}

}  // namespace tempo_admission::policy
