#include "policy/services/service_findings.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/annotation_plan.hpp"
#include "policy/services/service_write.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/evidence.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the start of a message. It names the Service, because one `helm upgrade` prints the
// warnings of many Services.
std::string service_and_key(const ServiceWrite& write, const DesiredAnnotation& claim) {
  const std::string_view name = write.review().request.name;
  return "Service " + std::string(name.empty() ? write.service().generate_name() : name) + ": " +
         claim.annotation->key;
}

std::string shown_value(const DesiredAnnotation& claim, std::string_view value) {
  return in_quotes(redacted_value(claim, value), '"');
}

Finding claim_finding(const DesiredAnnotation& claim, const FindingInfo& info, std::string message,
                      std::string hint = {}) {
  return annotation_finding(*claim.rule, info, claim.annotation->key, std::move(message),
                            std::move(hint));
}

Finding with_reason(Finding finding, const DesiredAnnotation& claim) {
  add_reason(finding.what, claim.rule->reason);
  return finding;
}

// A value that the rule reads from a file may be secret, so no hint shows it.
bool has_value_from_file(const DesiredAnnotation& claim) {
  return std::holds_alternative<InjectedValue>(claim.annotation->value);
}

bool is_added_in_updates(const DesiredAnnotation& claim) {
  return claim.is_enforced() && covers(claim.rule->filter, kube::Operation::update);
}

// Returns the kubectl command that gives the annotation the wanted value. Where possible, the
// command only removes the annotation, and the webhook adds the right value in the same request.
ShellCommand annotation_repair_command(const ServiceWrite& write, const DesiredAnnotation& claim,
                                       const std::string& wanted) {
  const kube::AdmissionRequest& request = write.review().request;
  const std::string& key = claim.annotation->key;
  const ShellCommand annotate = write.review().terms.kubectl.with(
      {"annotate", "service", request.name, "-n", request.namespace_name});
  if (is_added_in_updates(claim)) return annotate.with({key + '-'});
  return annotate.with({"--overwrite", key + '=' + wanted});
}

// Replaces the finding's hint with advice on how to repair the value, with a command if possible.
Finding with_repair(Finding finding, const ServiceWrite& write, const DesiredAnnotation& claim,
                    const std::string& wanted) {
  std::string& hint = finding.what.hint;
  // A cloud may replace or expose an existing load balancer whose annotations change.
  if (write.is_live_load_balancer()) {
    hint = "the webhook changes no value of a live load balancer; write it in the Service";
    return finding;
  }
  const bool webhook_adds_value = is_added_in_updates(claim);
  const bool command_would_show_secret = !webhook_adds_value && has_value_from_file(claim);
  const bool has_name = !write.review().request.name.empty();
  if (!has_name || command_would_show_secret) {
    hint = "fix it where the Service is written";
    return finding;
  }
  // A wrong value in a manifest would come back with the next deployment, so the hint then names
  // the manifest first.
  const bool may_be_in_manifest =
      !write.stored().present() || write.author_of(claim.annotation->key) == kube::Author::client;
  const std::string_view advice =
      may_be_in_manifest ? "fix it where the Service is written; if it is not written there, " : "";
  hint = std::string(advice) + "run: " + annotation_repair_command(write, claim, wanted).text();
  // `step` tells reports where in the hint the command begins, and whether the command relies on
  // the webhook.
  finding.step = Step{.start = advice.size(), .needs_webhook = webhook_adds_value};
  return finding;
}

// A rule with the option `exact` refuses any value but its own. Returns the advice on how to get
// the refused write accepted.
std::string way_to_exact_value(ServiceWrite& write, const Deviation& deviation) {
  const DesiredAnnotation& claim = deviation.claim;
  if (deviation.template_failed()) {
    // Removing the annotation is a way out only if no rule requires its key.
    const bool is_required = std::ranges::any_of(
        write.wanted().mandatory_claims(), [&](const DesiredAnnotation& mandatory) {
          return mandatory.rule->required && mandatory.annotation->key == claim.annotation->key;
        });
    return std::string("give the Service what the value needs") +
           (is_required ? "" : ", or remove the annotation in the same write");
  }
  if (!has_value_from_file(claim)) return "set the annotation to that value";
  // The user cannot see the value, but the webhook supplies it if the rule adds in this operation.
  return claim.may_add ? "leave the annotation out, and the webhook adds it"
                       : "ask the owner of the policy for that value";
}

// Returns the finding that the Service's value is not the rule's.
Finding deviation_finding(const ServiceWrite& write, const Deviation& deviation) {
  const DesiredAnnotation& claim = deviation.claim;
  const std::string complaint =
      deviation.template_failed()
          ? " cannot have the value of the rule: " + deviation.wanted.error().message
          : " is not " + shown_value(claim, *deviation.wanted) + ", the value of the rule";
  return with_reason(claim_finding(claim, code::service_different_value,
                                   service_and_key(write, claim) + complaint),
                     claim);
}

}  // namespace

Finding annotation_finding(const ServiceRule& rule, const FindingInfo& info, std::string_view key,
                           std::string message, std::string hint) {
  std::string path = "metadata.annotations";
  if (!key.empty()) path.append("[").append(key).append("]");
  return {
      .rule = rule.name,
      .mode = rule.mode,
      .key = {},
      .what = diagnostic(info, Position(), std::move(message), std::move(hint), std::move(path))};
}

// Words a different value that is tolerated, and can be repaired later.
Finding different_value(ServiceWrite& write, const Deviation& deviation) {
  Finding finding = deviation_finding(write, deviation);
  if (deviation.template_failed()) return finding;
  finding.what.reasons.clear();  // The advice takes its place, and may end in a command.
  if (deviation.claim.annotation->key == kube::scrape_annotation && deviation.wanted == "false" &&
      is_headless(write.service()) && shares_annotations_with_other_service(write.service())) {
    finding.what.hint = advice_for_shared_annotations;
    return finding;
  }
  return with_repair(std::move(finding), write, deviation.claim, *deviation.wanted);
}

// Words a different value for which the write is refused.
Finding refused_value(ServiceWrite& write, const Deviation& deviation) {
  Finding finding = deviation_finding(write, deviation);
  finding.what.hint = way_to_exact_value(write, deviation);
  return finding;
}

// Words a template that cannot be filled in. The Service keeps its present value, if it has one.
Finding unresolved_template(ServiceWrite& write, const Deviation& deviation) {
  const DesiredAnnotation& claim = deviation.claim;
  const std::string& reason = deviation.wanted.error().message;
  if (deviation.value)
    return claim_finding(claim, code::service_unresolved_template,
                         service_and_key(write, claim) + " may be stale: " + reason, "it was kept");
  return claim_finding(claim, code::service_unresolved_template,
                       "annotation " + claim.annotation->key + " cannot be added: " + reason,
                       claim.annotation->key == scraped_port_key
                           ? "without a port, Prometheus would scrape every port, so the rule "
                             "adds no prometheus.io/ annotation"
                           : "only this annotation is left out");
}

// Words a planned addition that was not made, because the rule only warns or audits, or because the
// mutating webhook did not run. The mutating and the validating webhook use the same message, so
// that the API server, which drops duplicate warnings, shows it once.
Finding unapplied_addition(ServiceWrite& write, const Addition& addition, const FindingInfo& info) {
  const DesiredAnnotation& claim = addition.claim;
  const std::string& key = claim.annotation->key;
  const std::string shown = shown_value(claim, addition.value);
  const EvidenceSet evidence = evidence_if(!claim.is_enforced(), Evidence::patched_if_enforced);
  if (addition.replaced) {
    const char* complaint =
        claim.is_enforced() ? " is stale and must be " : " is stale and would become ";
    Finding finding = claim_finding(claim, info, service_and_key(write, claim) + complaint + shown);
    finding.evidence = evidence;
    // An ordinary write replaces the value only if the rule covers updates.
    if (covers(claim.rule->filter, kube::Operation::update))
      finding.update = key + "=" + redacted_value(claim, addition.value);
    if (!write.is_only_inspected() || !is_added_in_updates(claim))
      return with_repair(std::move(finding), write, claim, addition.value);
    finding.what.hint = "scan --annotate updates it";
    finding.step = Step{.start = 0, .needs_webhook = true};
    return finding;
  }
  const char* complaint = claim.is_enforced() ? " is missing" : " is missing and would be added";
  Finding finding = with_reason(
      claim_finding(claim, info, "annotation " + key + ": " + shown + complaint), claim);
  finding.evidence = evidence;
  finding.missing = key + "=" + redacted_value(claim, addition.value);
  return finding;
}

// Words a mandatory annotation that is missing, and that the webhook cannot add in this write.
Finding missing_without_addition(ServiceWrite& write, const DesiredAnnotation& claim) {
  const auto wanted = write.wanted().value_of(claim);
  const std::string complaint =
      wanted.has_value()
          ? " is missing and is not added in this write; set it to " + shown_value(claim, *wanted)
          : " is missing and cannot be added: " + wanted.error().message;
  return with_reason(claim_finding(claim, code::service_missing_annotation,
                                   service_and_key(write, claim) + complaint),
                     claim);
}

}  // namespace tempo_admission::policy
