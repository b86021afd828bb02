#include "tempo_admission/policy/decide.hpp"

#include <algorithm>

#include <vector>
#include "policy/answer/answer.hpp"
#include "policy/answer/refusal_note.hpp"
#include "policy/answer/writer_warnings.hpp"
#include "policy/judge/files/held_files.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/finding_identity.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::policy {
namespace {

// Findings are collected per object, but people read them per rule.
void order_findings(const Policy& policy, Decision& decision) {
  std::ranges::stable_sort(decision.findings, {}, [&](const Finding& finding) {
    return std::ranges::find(policy.rules(), finding.rule, &Policy::RuleName::name);
  });
}

void note_would_deny(const Policy& policy, Decision& decision) {
  for (auto& hit : decision.rules)
    hit.would_deny = std::ranges::any_of(decision.findings, [&](const Finding& finding) {
      return hit.rule < policy.rules().size() && denies_if_enforced(finding) &&
             finding.rule == policy.rules()[hit.rule].name;
    });
}

// Whoever made the message: denials, warnings, the audit record, the log and reports repeat it.
void redact(Finding& finding) {
  for (auto* text : {&finding.what.message, &finding.what.path, &finding.what.hint,
                     &finding.missing, &finding.confirmation, &finding.owners_entry})
    tempo::redact(*text);
}

void conclude(const Policy& policy, Decision& decision) {
  for (auto& finding : decision.findings) redact(finding);
  for (auto& suppressed : decision.suppressed) redact(suppressed.finding);
  if (decision.findings.empty()) return;
  note_would_deny(policy, decision);
  if (decision.rules.size() > 1) {
    order_findings(policy, decision);
    drop_repeats_of_other_rules(decision.findings);
  }
  decision.allowed = std::ranges::none_of(decision.findings, denies);
  if (!decision.allowed) decision.patch.clear();
}

// Adds what only the API server and its caller get.
void answer(const Policy& policy, const Question& question, Decision& decision) {
  const kube::AdmissionRequest& request = question.request;
  if (!decision.findings.empty() || !decision.suppressed.empty()) {
    const std::string command = take_owners_command(policy, question, decision);
    decision.denial = denial_of(decision, request);
    if (decision.denial)
      decision.denial->message += refusal_note(policy, question, decision, command);
    decision.warnings = warnings_for_writer(policy, question, decision, command);
  }
  decision.audit_annotations = audit_annotations(decision, policy, question.phase, request);
}

}  // namespace

Decision decide(const Policy& policy, const Question& question) {
  Decision decision;
  const Model& model = in_namespace(policy, question).model();
  const kube::AdmissionRequest& request = question.request;
  const bool is_object = question.holder.is == Holder::Is::object;
  if (!request.sub_resource.empty() || (is_object && is_exempt(model.exempt, request)))
    return decision;
  Review review{question, model};
  std::vector<TextRule> rules;
  if (!question.holder.keys.empty()) review.rules = rules = rules_for_holder(model, question);
  if (request.is_core("Service")) judge_service(review, decision);
  if (request.is_core("ConfigMap")) judge_config_map(review, decision);
  if (request.is_core("Secret")) judge_secret(review, decision);
  conclude(policy, decision);
  if (is_object) answer(policy, question, decision);
  return decision;
}

Decision concluded(const Policy& policy, const Question& question, Decision found) {
  conclude(policy, found);
  answer(policy, question, found);
  return found;
}

}  // namespace tempo_admission::policy
