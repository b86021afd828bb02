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
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/loss.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

// Several rules may select one file, and each then reports the same errors of Tempo. This keeps
// only the report of the rule with the strictest mode.
void drop_repeats_of_other_rules(std::vector<Finding>& findings) {
  // A warning is no repeat of an error. One rule may only warn of a fault that another rule
  // refuses.
  const auto identity = [](const Finding& finding) {
    return std::pair(identity_across_rules(finding), finding.what.severity);
  };
  std::map<decltype(identity(findings.front())), const Finding*> strictest;
  for (const Finding& finding : findings) {
    const Finding*& best = strictest[identity(finding)];
    if (best == nullptr || finding.mode > best->mode) best = &finding;
  }
  std::vector<Finding> kept;
  std::set<std::string_view> repeating_rules;
  for (const Finding& finding : findings) {
    const bool is_repeat = strictest[identity(finding)]->rule != finding.rule;
    // The end of a list counts the rule's own findings, unless some of the listed ones were
    // repeats.
    if (finding.omitted && !repeating_rules.contains(finding.rule))
      kept.push_back(finding);
    else if (is_repeat)
      repeating_rules.insert(finding.rule);
    else
      kept.push_back(finding.omitted ? with_omitted(finding, {.is_cut = true}) : finding);
  }
  findings = std::move(kept);
}

// Findings are collected per object, but people read them per rule.
void order_findings(const Policy& policy, Decision& decision) {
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

// The policy's author can give a rule a `reason`, which often says whom to ask. Every error of the
// rule carries it to the answer. A report shows it once, in the hint of a broken demand of the
// policy: the first with the strictest mode.
void give_reason(const auto& rule, std::vector<Finding>& findings) {
  if (rule.reason.empty()) return;
  Finding* first_demand = nullptr;
  bool is_in_a_hint = false;
  for (Finding& finding : findings) {
    if (finding.what.severity != Severity::error || finding.rule != rule.name) continue;
    finding.reason_of_rule = rule.reason;
    is_in_a_hint |= is_one_of(rule.reason, finding.what.reasons);
    if (breaks_a_demand(finding) && (first_demand == nullptr || finding.mode > first_demand->mode))
      first_demand = &finding;
  }
  if (first_demand != nullptr && !is_in_a_hint) add_reason(first_demand->what, rule.reason);
}

// A finding about lost traces offers a suppression with which the user can confirm the loss. This
// removes those offers if the write also breaks a limit on retention: it would still be refused,
// and the corrected write needs a different suppression.
void withhold_confirmations(std::vector<Finding>& findings) {
  if (std::ranges::none_of(findings, denies_for_retention)) return;
  for (Finding& finding : findings) finding.confirmation = finding.owners_entry = std::string();
}

std::string_view note_on_age(const Finding& finding) {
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
  // The ratchet lets no edit keep a fault that stops Tempo, not even one that only lowers quotas.
  if (evidence.has(Evidence::kept_by_edit))
    return finding.what.counts_as_stopping()
               ? "the error is already present, but any edit of the file must fix it"
               : "the violation is already present, but this edit of the tenant must fix it, or "
                 "only lower quotas";
  if (evidence.has(Evidence::just_corrected))
    return "this value was just corrected in the cluster, so change it in Git too";
  return {};
}

// Notes in the hint that the stored object had the fault too, or was just rid of it.
void say_if_old(Finding& finding) {
  if (const std::string_view note = note_on_age(finding); !note.empty())
    start_hint_with(finding.what, note);
}

// A loss has words of its own for an undo.
void say_if_undo(Finding& finding) {
  if (!finding.evidence.has(Evidence::undo) || is_about_loss(finding.what)) return;
  finding.what.hint = "this is only a warning, because it undoes the last change";
  finding.what.reasons.clear();
}

// Removes credentials, because denials, warnings, the audit record, the log and reports all repeat
// these texts.
void redact(Finding& finding) {
  for (auto* text :
       {&finding.what.message, &finding.what.path, &finding.what.hint, &finding.missing,
        &finding.update, &finding.confirmation, &finding.owners_entry, &finding.reason_of_rule})
    tempo::redact(*text);
  for (std::string& reason : finding.what.reasons) tempo::redact(reason);
}

}  // namespace

// Moves `part`, the result of a single rule, into the decision.
void append_part(Decision& part, Decision& decision) {
  if (std::ranges::count(decision.rules, part.rules.front().rule, &RuleHit::rule) == 0)
    decision.rules.push_back(part.rules.front());
  for (Finding& finding : part.findings) {
    say_if_undo(finding);
    say_if_old(finding);
  }
  for (SuppressedFinding& suppressed : part.suppressed) say_if_old(suppressed.finding);
  // Each file may report that its Tempo is newer than this program knows. One report is enough.
  std::erase_if(part.findings, [&](const Finding& added) {
    return added.what.code == code::tempo_version_newer.code &&
           std::ranges::any_of(decision.findings, [&](const Finding& earlier) {
             return earlier.what.message == added.what.message && earlier.mode >= added.mode &&
                    earlier.what.severity >= added.what.severity;
           });
  });
  if (decision.findings.empty())
    decision.findings = std::move(part.findings);
  else
    std::ranges::move(part.findings, std::back_inserter(decision.findings));
  std::ranges::move(part.suppressed, std::back_inserter(decision.suppressed));
  decision.suppressed_count += part.suppressed_count;
  if (!part.excused.empty()) append_excuses(std::move(part.excused), decision.excused);
  std::ranges::move(part.changes, std::back_inserter(decision.changes));
  decision.lacks_changes |= part.lacks_changes;
  if (!part.tempo_version) return;
  decision.tempo_version = part.tempo_version;
  decision.tempo_version_from = part.tempo_version_from;
}

void conclude(const Policy& policy, Decision& decision) {
  for (const TextRule& rule : policy.model().texts) give_reason(rule, decision.findings);
  for (const auto& rule : policy.model().services) give_reason(rule, decision.findings);
  for (auto& finding : decision.findings) redact(finding);
  for (auto& suppressed : decision.suppressed) redact(suppressed.finding);
  if (decision.findings.empty()) return;
  withhold_confirmations(decision.findings);
  mark_rules_that_would_deny(policy, decision);
  if (decision.rules.size() > 1) {
    order_findings(policy, decision);
    drop_repeats_of_other_rules(decision.findings);
  }
  decision.allowed = std::ranges::none_of(decision.findings, denies);
  if (!decision.allowed) decision.patch.clear();
}

}  // namespace tempo_admission::policy
