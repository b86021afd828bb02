// Predicts how the webhook would answer the next edit of a stored object. Unlike a scan, the
// webhook does not know which workloads read the object.
#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>
#include "check/judge/scrape_findings.hpp"
#include "check/stored_services.hpp"
#include "check/unguarded_objects.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/check/stored_objects.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_patch.hpp"
#include "tempo_admission/kube/label_selector.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/assumptions.hpp"
#include "tempo_admission/policy/decide.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/finding_collector.hpp"
#include "tempo_admission/policy/modes.hpp"
#include "tempo_admission/policy/not_judged.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/question.hpp"
#include "tempo_admission/policy/rollouts.hpp"
#include "tempo_admission/policy/service_annotations.hpp"
#include "tempo_admission/policy/text_format.hpp"
#include "tempo_admission/tempo/secret.hpp"

namespace tempo_admission::check {
namespace {
using enum policy::Mode;

// Returns true if the finding would block an edit once its rule is enforced. That includes an
// existing error that stops Tempo, because the webhook tolerates such an error only while the file
// is unchanged.
bool refuses_edit_if_enforced(const policy::Finding& finding) {
  return !finding.evidence.has(policy::Evidence::unlabelled) &&
         (denies_if_enforced(finding) || finding.what.stops_tempo());
}

bool has_blocking_finding_in_mode(const policy::Decision& decision, policy::Mode enforced) {
  return std::ranges::any_of(decision.findings, [&](const policy::Finding& finding) {
    return finding.mode == enforced && refuses_edit_if_enforced(finding);
  });
}

// Returns `terms` adjusted to simulate an edit of every tenant. It also raises the cap on findings,
// because the report must list every blocked tenant.
policy::Terms options_for_editing_every_tenant(policy::Terms terms, const CheckResult& stored) {
  terms.edits_every_tenant = true;
  terms.max_findings = max_errors_of_long_list;
  terms.has_overrides_api =
      std::ranges::any_of(stored.findings, [](const ReportedFinding& reported) {
        return reported.finding.what.detail == Detail::may_gain_processors;
      });
  return terms;
}

// Adds each finding that would block an edit to `result.blocked_edits`, or to `audited_edits` if
// its rule is not in the policy's strictest mode. A finding normally blocks every edit. It blocks
// only its own tenant if Tempo can still run with the overrides file, and the rule tolerates
// existing errors in unchanged tenants (the ratchet).
void record_blocked_edits(policy::Decision edit_decision, const policy::Policy& policy,
                          CheckResult& result) {
  const policy::Mode enforced = strictest_mode(policy);
  const bool has_overrides = std::ranges::count(edit_decision.files, policy::TextFormat::overrides,
                                                &policy::FileVerdict::kind) > 0;
  for (policy::Finding& finding : edit_decision.findings) {
    if (!refuses_edit_if_enforced(finding)) continue;
    const bool blocks_one_tenant = has_overrides && !finding.what.stops_tempo() &&
                                   rule_tolerates_preexisting_errors(policy, finding);
    std::string tenant = blocks_one_tenant ? finding.what.tenant_name : "";
    tempo::redact(tenant);
    tempo::redact_urls(tenant);
    auto& edits = finding.mode == enforced ? result.blocked_edits : result.audited_edits;
    edits.push_back({std::move(tenant), std::move(finding.what)});
  }
}

void collect_blocked_objects_and_tenants(const std::vector<BlockedEdit>& edits,
                                         const CheckResult& result,
                                         BlockedObjectsAndTenants& names) {
  for (const BlockedEdit& edit : edits) {
    if (edit.tenant.empty())
      names.objects.insert(format_kind_and_name(result));
    else
      names.tenants.insert(edit.tenant);
  }
}

// Returns true if the finding denies a write because of the object's contents. Denials that depend
// on who writes are ignored, since a scan does not know who that will be.
bool denies_because_of_content(const policy::Finding& finding) {
  return denies(finding) && finding.what.cause != Cause::caller;
}

bool needs_edit_simulation(const CheckResult& result) {
  return !result.allowed() || result.kind == "Service";
}

bool is_edit_allowed_despite_errors(const CheckResult& result,
                                    const policy::Decision& edit_decision) {
  return result.kind == "ConfigMap" && !result.allowed() && !edit_decision.rules.empty() &&
         !has_blocking_finding_in_mode(edit_decision, enforce);
}

// No rule can refuse or warn about an object that the webhook does not check at all.
policy::Mode strictest_possible_mode(const CheckResult& result,
                                     const policy::Decision& edit_decision) {
  return result.is_unguarded && edit_decision.rules.empty() ? audit : enforce;
}

bool has_finding(const CheckResult& result, const FindingInfo& info) {
  return std::ranges::any_of(result.findings, [&](const ReportedFinding& reported) {
    return reported.finding.what.code == info.code;
  });
}

// Returns why adding annotations to the Service could do harm, or "" if it is safe.
std::string describe_risk_of_annotating(const kube::Object& service, const CheckResult& result) {
  if (policy::is_load_balancer(service)) return "it is a LoadBalancer";
  return is_wrongly_scraped(result) ? "its pods would be scraped twice, or the scrape would fail"
                                    : "";
}

// Returns true for a finding that a Prometheus scrape fails or is duplicated. Findings that depend
// on the collector's configuration are excluded, because a guess must not make a namespace look
// unready for `enforce`.
bool is_certain_scrape_problem(const ReportedFinding& reported) {
  const Diagnostic& diagnostic = reported.finding.what;
  return diagnostic.code == code::manifest_scrape_fails.code ||
         (diagnostic.code == code::manifest_scraped_twice.code &&
          diagnostic.detail != Detail::depends_on_collector);
}

// Leaves out the annotation in which the webhook lists its own values.
std::map<std::string, std::string> annotations_of_rules(const std::vector<kube::PatchOp>& patch) {
  std::map<std::string, std::string> annotations = annotations_in(patch);
  annotations.erase(std::string(policy::added_annotation));
  return annotations;
}

std::string list_patched_keys(const std::vector<kube::PatchOp>& patch) {
  std::vector<std::string> keys;
  for (const auto& [key, value] : annotations_of_rules(patch)) keys.push_back(key);
  return joined(keys, ", ");
}

// Says which annotations a Service gets in its next update, or returns "" if it gets none.
// `is_enforcing` is whether the installed webhook sends patches.
std::string describe_next_patch(const policy::Decision& edit_decision, bool is_enforcing) {
  const std::string enforced = list_patched_keys(edit_decision.patch);
  if (is_enforcing && !enforced.empty()) return "the Service's next update adds " + enforced;
  const std::string keys =
      enforced.empty() ? list_patched_keys(edit_decision.would_patch) : enforced;
  return keys.empty() ? "" : "once the webhook enforces the rule, the next update adds " + keys;
}

// Replaces the hints that suggest a patch command with `reason`, which explains why the command
// would do harm or have no effect. `next_patch` is the result of describe_next_patch().
void replace_patch_hints_with_reason(const std::string& reason, const std::string& next_patch,
                                     CheckResult& result) {
  for (ReportedFinding& reported : result.findings) {
    if (!is_about_missing_annotation(reported.finding) &&
        reported.finding.annotation.update.empty())
      continue;
    Diagnostic& problem = reported.finding.what;
    if (!next_patch.empty())
      problem.hint = next_patch + "; the scan does not annotate this Service, because ";
    else if (problem.severity == Severity::error)
      problem.hint = "write them in the Service; the scan does not have them added, because ";
    else
      problem.hint = "leave it as it is, because ";
    problem.hint += reason;
    reported.finding.step.reset();
  }
}

// A load balancer is no reason to leave out annotations, because an update never adds its settings.
// If no update adds the others either, its hints already give the cause.
void replace_patch_hints_if_risky(const kube::Object& service, const std::string& next_patch,
                                  CheckResult& result) {
  std::string risk = describe_risk_of_annotating(service, result);
  if (policy::is_load_balancer(service)) {
    if (next_patch.empty()) return;
    risk += "; to annotate only new Services, give the rule 'operations: [CREATE]'";
  }
  if (!risk.empty()) replace_patch_hints_with_reason(risk, next_patch, result);
}

// Adds a caveat to a hint that works only while the webhook enforces the rule. For example, without
// the webhook a removed port annotation would stay removed, and all ports would be scraped.
void add_enforcement_caveat_to_hint(policy::Finding& finding, const CheckResult& result,
                                    policy::Mode webhook_mode) {
  const bool is_enforced = !result.is_unguarded && std::min(finding.mode, webhook_mode) == enforce;
  std::string& hint = finding.what.hint;
  if (finding.step && finding.step->needs_webhook && !is_enforced)
    hint.insert(std::min(finding.step->start, hint.size()),
                "once the webhook enforces this rule, ");
}

// Reports that the webhook would refuse to restore a ConfigMap from a backup. The webhook tolerates
// existing errors in an update, but a restore creates the object anew. The errors that would block
// the restore are marked with `is_tolerated`.
void report_if_backup_restore_refused(const policy::Decision& creation_decision,
                                      const policy::FindingCollector& collector,
                                      CheckResult& result) {
  const auto refusal = std::ranges::find_if(creation_decision.findings, denies_because_of_content);
  if (refusal == creation_decision.findings.end()) return;
  for (ReportedFinding& reported : result.findings)
    reported.is_tolerated =
        denies(reported.finding) &&
        std::ranges::any_of(creation_decision.findings, [&](const policy::Finding& candidate) {
          return candidate.rule == reported.finding.rule &&
                 candidate.what.code == reported.finding.what.code;
        });
  Diagnostic problem = diagnostic(
      code::scan_not_restorable, {},
      "an enforcing webhook refuses to restore this ConfigMap from a backup, because of its errors",
      "fix or suppress them, or add the user who restores to exempt.users in the policy");
  collector.add({{"scan", audit, refusal->key, std::move(problem)}}, result);
}

void adjust_findings_to_webhook_decision(const policy::Decision& edit_decision,
                                         policy::Mode webhook_mode, CheckResult& result) {
  const bool is_allowed = !has_blocking_finding_in_mode(edit_decision, enforce);
  for (ReportedFinding& reported : result.findings) {
    add_enforcement_caveat_to_hint(reported.finding, result, webhook_mode);
    if (is_allowed && denies(reported.finding))
      reported.finding.mode = result.is_unguarded ? audit : warn;
  }
}

}  // namespace

bool StoredObjects::matches_webhook_selectors(const kube::AdmissionRequest& request) const {
  return !excluded_namespaces_.contains(request.namespace_name) &&
         matches(webhook_.objects, request.object.labels());
}

void StoredObjects::report_files_skipped_by_webhook(const kube::AdmissionRequest& update,
                                                    bool is_sent, CheckResult& result) const {
  const std::string selector =
      excluded_namespaces_.contains(update.namespace_name) ? "namespaceSelector" : "objectSelector";
  for (const std::string& key : result.keys) {
    const auto not_judged =
        is_sent ? unguarded(policy_, update, key)
                : policy::NotJudged{key, "the webhook's " + selector + " leaves it out"};
    if (not_judged.reason.empty()) continue;
    policy::Finding finding = make_finding_for_file_without_rule(policy_, update, not_judged,
                                                                 result, options_.tempo.kubectl);
    if (!is_sent) {
      finding.what.hint = "widen the selector";
      finding.rule_to_add.clear();
    }
    policy::FindingCollector(policy_.model(), options_.now).add({std::move(finding)}, result);
    result.is_unguarded = true;
  }
}

policy::Decision StoredObjects::simulate_webhook_decision(const policy::Policy& policy,
                                                          const kube::AdmissionRequest& update,
                                                          policy::Terms terms) const {
  terms.is_stored = false;
  return decide(
      policy,
      {.request = update, .phase = kube::Phase::mutate, .now = options_.now, .terms = terms});
}

// Records which edits the webhook would refuse or patch if the policy were enforced. "Enforced"
// means that only the rules in the policy's strictest mode are raised to `enforce`. Refusals by the
// other rules are recorded separately, as audited.
void StoredObjects::record_effect_of_enforcing(const kube::AdmissionRequest& update,
                                               CheckResult& result) {
  Summary summary;
  summary += result;
  if (summary.errors == 0 && result.kind != "Service") return;
  const policy::Mode strictest = strictest_mode(policy_);
  policy::Decision decision =
      simulate_webhook_decision(without_namespace_modes(policy_), update,
                                options_for_editing_every_tenant(options_.tempo, result));
  const bool is_patched = std::ranges::any_of(decision.rules, [&](const policy::RuleHit& hit) {
    return hit.would_patch && hit.mode == strictest;
  });
  record_blocked_edits(std::move(decision), policy_, result);
  EnforcementReadiness& readiness = stored_.namespaces[result.namespace_name];
  if (is_patched && result.blocked_edits.empty())
    readiness.patched.insert(format_kind_and_name(result));
  collect_blocked_objects_and_tenants(result.blocked_edits, result, readiness.blocked);
  collect_blocked_objects_and_tenants(result.audited_edits, result, readiness.audited);
}

void StoredObjects::plan_service_annotation_patch(const kube::Object& service,
                                                  const policy::Decision& edit_decision,
                                                  CheckResult& result) {
  const bool is_enforcing = webhook_.mode.value_or(enforce) == enforce;
  // The webhook does not have the rules of a preview yet.
  const std::string next_patch = describe_next_patch(edit_decision, is_enforcing && !is_compared_);
  replace_patch_hints_if_risky(service, next_patch, result);
  result.lacks_tempo_labels = !is_recognized_as_tempo_object(policy_, service);
  if (is_compared_)
    stored_.outcome.annotations[result.file] = annotations_of_rules(edit_decision.patch);
  if (!webhook_.annotates || !is_enforcing || edit_decision.patch.empty()) return;
  std::string risk = describe_risk_of_annotating(service, result);
  if (risk.empty() && result.lacks_tempo_labels)
    risk = "the scanner may patch only Services with Tempo's name or chart label";
  if (!risk.empty()) {
    if (next_patch.empty()) return;
    Diagnostic problem = diagnostic(code::scan_not_annotated, {},
                                    "the scan skips this Service, because " + risk, next_patch);
    policy::FindingCollector(policy_.model(), options_.now)
        .add({{"scan", audit, {}, std::move(problem)}}, result);
    return;
  }
  stored_.to_annotate.push_back({result.namespace_name, result.name,
                                 std::string(service.metadata()["uid"].string_or_empty()),
                                 annotations_in(edit_decision.patch)});
}

// Simulates an edit of the stored object, and adjusts `result` to the webhook's answer. The modes
// of findings may change, but their severities do not.
void StoredObjects::predict_verdict_on_next_edit(kube::AdmissionRequest update,
                                                 CheckResult& result) {
  const kube::AdmissionRequest creation = update;
  update.operation = kube::Operation::update;
  update.old_object = update.object;
  const bool is_sent = matches_webhook_selectors(update);
  report_files_skipped_by_webhook(update, is_sent, result);
  if (is_sent)
    record_effect_of_enforcing(update, result);
  else if (result.keys.empty())
    stored_.namespaces[result.namespace_name].unguarded.insert(format_kind_and_name(result));
  policy::Decision decision;
  if (is_sent && needs_edit_simulation(result))
    decision = simulate_webhook_decision(policy_, update, options_.tempo);
  if (result.kind == "Service") {
    result.is_unguarded = decision.rules.empty();
    if (is_sent && std::ranges::none_of(decision.rules, &policy::RuleHit::would_patch))
      replace_patch_hints_with_reason("its rule is only for new Services", /*next_patch=*/"",
                                      result);
    plan_service_annotation_patch(update.object, decision, result);
  }
  std::erase_if(result.findings, [&](const ReportedFinding& reported) {
    return !is_sent && reported.finding.what.code == code::manifest_webhook_refuses.code;
  });
  if (is_edit_allowed_despite_errors(result, decision))
    report_if_backup_restore_refused(simulate_webhook_decision(policy_, creation, options_.tempo),
                                     policy::FindingCollector(policy_.model(), options_.now),
                                     result);
  record_violations(result, strictest_possible_mode(result, decision));
  adjust_findings_to_webhook_decision(decision, webhook_.mode.value_or(audit), result);
}

// Adds a file that could not be checked to the readiness summary of its namespace. The file gets no
// finding, but it is left out of the summary if the policy suppresses scan/unguarded.
void StoredObjects::record_unchecked_file_in_readiness(const NotJudgedObject& file) {
  EnforcementReadiness& readiness = stored_.namespaces[file.namespace_name];
  if (guarded_secrets_.contains(file.file + '/' + file.key)) {
    readiness.unread_secrets.insert(format_kind_and_name(file));
    return;
  }
  CheckResult placeholder;
  placeholder.namespace_name = file.namespace_name;
  if (policy::FindingCollector(policy_.model(), options_.now)
          .add({{"scan", audit, file.key, diagnostic(code::scan_unguarded, {}, file.reason)}},
               placeholder))
    readiness.unguarded.insert(format_kind_and_name(file));
  record_used_suppressions(placeholder);
}

void StoredObjects::summarize_namespaces() {
  for (const CheckResult& result : stored_.report.results) {
    EnforcementReadiness& readiness = stored_.namespaces[result.namespace_name];
    record_violations(result, audit);  // This adds the errors that only a scan finds.
    Summary summary;
    readiness.errors += (summary += result).errors;
    readiness.is_cut |= summary.is_cut;
    readiness.cannot_restart |= std::ranges::any_of(result.findings, fails_new_pods);
    if (std::ranges::any_of(result.findings, is_certain_scrape_problem))
      readiness.wrongly_scraped.insert(format_kind_and_name(result));
    if (has_finding(result, code::scan_unguarded))
      readiness.unguarded.insert(format_kind_and_name(result));
  }
  for (const auto& [key, file] : not_judged_)
    if (!possibly_foreign_files_.contains(key)) record_unchecked_file_in_readiness(file);
  for (auto& [name, readiness] : stored_.namespaces) {
    readiness.is_exempt =
        policy::exempts_namespace(policy_, name) || max_mode_in_namespace(policy_, name) == off;
    if (!readiness.is_exempt && !excluded_namespaces_.contains(name))
      readiness.mode = under_ceiling(strictest_mode(in_namespace(policy_, name)),
                                     webhook_.mode.value_or(enforce));
    readiness.is_complete = stored_.failures.empty();
  }
}

}  // namespace tempo_admission::check
