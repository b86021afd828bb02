#include "tempo_admission/policy/decide.hpp"

#include <algorithm>
#include <exception>
#include <iterator>
#include <span>
#include <utility>
#include <vector>
#include "policy/answer/answer.hpp"
#include "policy/answer/conclusion.hpp"
#include "policy/answer/hidden_values.hpp"
#include "policy/answer/long_hints.hpp"
#include "policy/answer/refusal_note.hpp"
#include "policy/answer/writer_warnings.hpp"
#include "policy/judge/files/held_files.hpp"
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/verdict/excuses.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/deletion.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/helm_releases.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/planned_write.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/suppression.hpp"

namespace tempo_admission::policy {
namespace {

// Adds what only the API server and its caller get.
void answer(const Policy& policy, const Question& question, Decision& decision) {
  const kube::AdmissionRequest& request = question.request;
  const bool has_findings = !decision.findings.empty() || !decision.suppressed.empty();
  if (question.has_writer() && (has_findings || decision.is_of_exempt_user))
    decision.excused = excuses_of(question, decision);
  if (has_findings) {
    const std::string command = take_owners_command(policy, question, decision);
    if (!decision.allowed)
      decision.denial =
          denial_of(decision, request, refusal_note(policy, question, decision, command));
    decision.warnings = warnings_for_writer(policy, question, decision, command);
    append_long_hints(decision.findings, request.name, decision.warnings);
  }
  decision.audit_annotations = audit_annotations(decision, policy, question.phase, request);
}

// An exempt user's change of a tenant is recorded like any other. Such a user acts in an emergency,
// so the findings are dropped, and not even an error of this program may stop the write.
void record_exempt_write(const Review& review, Decision& decision) {
  const kube::AdmissionRequest& request = review.request;
  if (!request.is_core("ConfigMap") ||
      matches_any(review.model.exempt.namespaces, request.namespace_name))
    return;
  try {
    ReviewResult as_for_others = judge_config_map(review);
    decision.is_of_exempt_user = !as_for_others.rules.empty();
    decision.changes = std::move(as_for_others.changes);
    decision.lacks_changes = as_for_others.lacks_changes;
  } catch (const std::exception&) {
    decision.is_of_exempt_user = true;
    decision.lacks_changes = true;
  }
}

ReviewResult judge(const Review& review) {
  const kube::AdmissionRequest& request = review.request;
  if (request.is_core("Service")) return judge_service(review);
  if (request.is_core("ConfigMap")) return judge_config_map(review);
  if (!request.is_core("Secret")) return {};
  ReviewResult result = judge_config_map(review);
  forget_secret(result);
  return result;
}

// Gives each error that a suppression can lift that suppression. The user of a command can name a
// missing version instead, so gets it only for a later release.
void offer_lifts(const Question& question, Decision& decision) {
  if (question.terms.asker == Asker::command && !is_later(decision.tempo_fit)) return;
  const kube::AdmissionRequest& request = question.request;
  for (Finding& finding : decision.findings) {
    const Diagnostic& problem = finding.what;
    if (problem.lift != Lift::possible || problem.severity != Severity::error ||
        !finding.loss.confirmation.empty())
      continue;
    finding.loss.confirmation = suppression_to_lift(
        problem.code, question.holder.has_namespace ? request.namespace_name : "",
        request.is_core("Secret") ? "" : path_without_tenant(problem));
  }
}

}  // namespace

Decision decide(const Policy& policy, const Question& question) {
  const Model& model = in_namespace(policy, question).model();
  const kube::AdmissionRequest& request = question.request;
  const bool is_object = question.holder.is == Holder::Is::object;
  if (!request.sub_resource.empty() || only_serves_deletion(request)) return {};
  if (is_object && is_exempt(model.exempt, request)) {
    Decision decision;
    record_exempt_write({question, model}, decision);
    answer(policy, question, decision);
    return decision;
  }
  Review review{question, model};
  std::vector<TextRule> rules;
  if (question.holder.is_known_to_be_read_by_tempo())
    review.rules = rules = rules_for_holder(model, question);
  Decision decision = conclude(policy, judge(review));
  offer_lifts(question, decision);
  if (is_object) answer(policy, question, decision);
  return decision;
}

Decision concluded(const Policy& policy, const Question& question, ReviewResult found) {
  Decision decision = conclude(policy, std::move(found));
  offer_lifts(question, decision);
  answer(policy, question, decision);
  return decision;
}

Decision refuse_release(const Policy& policy, const Question& question,
                        std::span<const RefusedWrite> writes) {
  Decision merged = writes.front().decision;
  merged.changes.clear();
  for (const auto& [request, decision] : writes.subspan(1)) {
    std::ranges::copy(decision.findings, std::back_inserter(merged.findings));
    std::ranges::copy(decision.files, std::back_inserter(merged.files));
    std::ranges::copy(decision.warnings, std::back_inserter(merged.warnings));
    for (const RuleHit& hit : decision.rules)
      if (std::ranges::count(merged.rules, hit.rule, &RuleHit::rule) == 0)
        merged.rules.push_back(hit);
    merged.depends_on_version |= decision.depends_on_version;
  }
  const std::string command = take_owners_command(policy, question, merged);
  merged.denial = denial_of_release(checked_release_name(policy, question), writes, merged,
                                    refusal_note(policy, question, merged, command));
  merged.audit_annotations =
      audit_annotations(merged, policy, question.phase, writes.front().request);
  return merged;
}

}  // namespace tempo_admission::policy
