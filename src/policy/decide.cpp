#include "tempo_admission/policy/decide.hpp"

#include <algorithm>

#include "policy/answer/answer.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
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
      return finding.what.severity == Severity::error &&
             finding.rule == policy.rules()[hit.rule].name;
    });
}

// Whoever made the message: denials, warnings, the audit record, the log and reports repeat it.
void redact(Finding& finding) {
  for (auto* text :
       {&finding.what.message, &finding.what.path, &finding.what.hint, &finding.missing})
    tempo::redact(*text);
}

void conclude(const Policy& policy, kube::Phase phase, const kube::AdmissionRequest& request,
              Decision& decision) {
  for (auto& finding : decision.findings) redact(finding);
  for (auto& suppressed : decision.suppressed) redact(suppressed.finding);
  if (!decision.findings.empty()) {
    if (decision.rules.size() > 1) order_findings(policy, decision);
    note_would_deny(policy, decision);
    decision.denial = denial_of(decision, request);
    decision.allowed = !decision.denial;
    if (!decision.allowed) decision.patch.clear();
    decision.warnings = caller_warnings(
        decision.findings, request.name.empty() ? request.object.generate_name() : request.name);
  }
  decision.audit_annotations = audit_annotations(decision, policy, phase, request);
}

}  // namespace

Decision decide(const Policy& policy, kube::Phase phase, const kube::AdmissionRequest& request,
                std::optional<std::chrono::sys_seconds> now) {
  Decision decision;
  const Model& model = policy.model();
  if (!request.sub_resource.empty() || is_exempt(model.exempt, request)) return decision;
  const Review review{model, phase, request, now};
  if (request.is_core("Service")) judge_service(review, decision);
  if (request.is_core("ConfigMap")) judge_config_map(review, decision);
  if (request.is_core("Secret")) judge_secret(review, decision);
  conclude(policy, phase, request, decision);
  return decision;
}

}  // namespace tempo_admission::policy
