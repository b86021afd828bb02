#include "policy/services/service_findings.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>
#include <variant>

#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/annotation_plan.hpp"
#include "policy/services/desired_annotations.hpp"
#include "policy/services/service_write.hpp"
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

// Returns "Service NAME: KEY". A message starts with the Service's name, because one `helm upgrade`
// prints the warnings of many Services.
std::string format_message_prefix(const ServiceWrite& write, const DesiredAnnotation& desired) {
  const std::string_view name = write.review().request.name;
  return "Service " + std::string(name.empty() ? write.service().generate_name() : name) + ": " +
         desired.annotation->key;
}

std::string format_redacted_value(const DesiredAnnotation& desired, std::string_view value) {
  return in_quotes(redacted_value(desired, value), '"');
}

Finding make_desired_annotation_finding(const DesiredAnnotation& desired, const FindingInfo& info,
                                        std::string message, std::string hint = {}) {
  return make_annotation_finding(*desired.rule, info, desired.annotation->key, std::move(message),
                                 std::move(hint));
}

Finding with_rule_reason(Finding finding, const DesiredAnnotation& desired) {
  add_reason(finding.what, desired.rule->reason);
  return finding;
}

// A value that the rule reads from a file may be secret, so no hint shows it.
bool has_value_from_file(const DesiredAnnotation& desired) {
  return std::holds_alternative<InjectedValue>(desired.annotation->value);
}

bool webhook_adds_annotation_on_update(const DesiredAnnotation& desired) {
  return desired.is_enforced() && covers(desired.rule->filter, kube::Operation::update);
}

// Returns whether the webhook writes the desired value if an update removes the annotation. On a
// live load balancer, it puts the stored value back.
bool webhook_fills_in_removed_annotation(const ServiceWrite& write,
                                         const DesiredAnnotation& desired) {
  return webhook_adds_annotation_on_update(desired) && !write.is_existing_load_balancer();
}

// Returns whether a new value could make the cloud provider replace or expose a load balancer. The
// settings of an unknown provider are recognized by their rule, which does not cover updates.
bool may_reconfigure_load_balancer(const ServiceWrite& write, const DesiredAnnotation& desired) {
  return write.configures_existing_load_balancer(desired) ||
         (write.is_existing_load_balancer() &&
          !covers(desired.rule->filter, kube::Operation::update));
}

// Returns the kubectl command that gives the annotation its desired value. Where possible, the
// command only removes the annotation, and the webhook adds the right value in the same request.
ShellCommand annotation_repair_command(const ServiceWrite& write, const DesiredAnnotation& desired,
                                       const std::string& desired_value) {
  const kube::AdmissionRequest& request = write.review().request;
  const std::string& key = desired.annotation->key;
  const ShellCommand annotate = write.review().terms.kubectl.with(
      {"annotate", "service", request.name, "-n", request.namespace_name});
  if (webhook_fills_in_removed_annotation(write, desired)) return annotate.with({key + '-'});
  return annotate.with({"--overwrite", key + '=' + desired_value});
}

// Replaces the finding's hint with advice on how to repair the value, with a command if possible.
Finding with_repair_hint(Finding finding, const ServiceWrite& write,
                         const DesiredAnnotation& desired, const std::string& desired_value) {
  std::string& hint = finding.what.hint;
  if (may_reconfigure_load_balancer(write, desired)) {
    hint = "change it in the Service yourself; that may replace the live load balancer";
    return finding;
  }
  const bool webhook_adds_value = webhook_fills_in_removed_annotation(write, desired);
  const bool command_would_show_secret = !webhook_adds_value && has_value_from_file(desired);
  const bool has_name = !write.review().request.name.empty();
  if (!has_name || command_would_show_secret) {
    hint = "fix it where the Service is written";
    return finding;
  }
  // A wrong value in a manifest would come back with the next deployment, so the hint then mentions
  // the manifest first.
  const bool may_be_in_manifest =
      !write.stored().present() || write.author_of(desired.annotation->key) == kube::Author::client;
  const std::string_view advice =
      may_be_in_manifest ? "fix it where the Service is written; if it is not written there, " : "";
  hint = std::string(advice) +
         "run: " + annotation_repair_command(write, desired, desired_value).text();
  // Marks where the runnable part of the hint starts, and whether the command works only while the
  // webhook is running.
  finding.step = Step{.start = advice.size(), .needs_webhook = webhook_adds_value};
  return finding;
}

// Returns advice for a write that was refused because a rule with `exact` allows only its own
// value.
std::string hint_for_refused_annotation_value(ServiceWrite& write,
                                              const AnnotationDeviation& deviation) {
  const DesiredAnnotation& desired = deviation.desired;
  if (deviation.template_failed()) {
    // Removing the annotation helps only if no rule requires its key.
    const bool is_required = std::ranges::any_of(
        write.desired_annotations().mandatory(), [&](const DesiredAnnotation& other) {
          return other.rule->required && other.annotation->key == desired.annotation->key;
        });
    return std::string("give the Service what the value needs") +
           (is_required ? "" : ", or remove the annotation in the same write");
  }
  if (!has_value_from_file(desired)) return "set the annotation to that value";
  // The value comes from a file and may be secret, so the hint cannot show it. If the rule may add
  // annotations in this operation, the webhook fills the value in.
  return desired.may_add ? "leave the annotation out, and the webhook adds it"
                         : "ask the owner of the policy for that value";
}

// Returns the finding that the Service's value is not the rule's.
Finding make_value_differs_from_rule_finding(const ServiceWrite& write,
                                             const AnnotationDeviation& deviation) {
  const DesiredAnnotation& desired = deviation.desired;
  const std::string complaint =
      deviation.template_failed()
          ? " cannot have the value of the rule: " + deviation.desired_value.error().message
          : " is not " + format_redacted_value(desired, *deviation.desired_value) +
                ", the value of the rule";
  return with_rule_reason(
      make_desired_annotation_finding(desired, code::service_different_value,
                                      format_message_prefix(write, desired) + complaint),
      desired);
}

// Returns the finding that an existing load balancer lacks a setting, which the webhook never adds.
Finding make_load_balancer_setting_finding(const ServiceWrite& write,
                                           const DesiredAnnotation& desired,
                                           std::string_view value) {
  return with_rule_reason(
      make_desired_annotation_finding(desired, code::service_missing_annotation,
                                      format_message_prefix(write, desired) +
                                          " is missing and is not added to a live load balancer",
                                      "set it to " + format_redacted_value(desired, value) +
                                          " yourself; that may replace the load balancer"),
      desired);
}

}  // namespace

Finding make_annotation_finding(const ServiceRule& rule, const FindingInfo& info,
                                std::string_view key, std::string message, std::string hint) {
  std::string path = "metadata.annotations";
  if (!key.empty()) path.append("[").append(key).append("]");
  return {
      .rule = rule.name,
      .mode = rule.mode,
      .key = {},
      .what = diagnostic(info, Position(), std::move(message), std::move(hint), std::move(path))};
}

Finding make_different_value_finding(ServiceWrite& write, const AnnotationDeviation& deviation) {
  Finding finding = make_value_differs_from_rule_finding(write, deviation);
  if (deviation.template_failed()) return finding;
  // Drops the rule's `reason`, so that the output can end with the hint's command.
  finding.what.reasons.clear();
  if (deviation.desired.annotation->key == kube::scrape_annotation &&
      deviation.desired_value == "false" && is_headless(write.service()) &&
      shares_annotations_with_other_service(write.service())) {
    finding.what.hint = advice_for_shared_annotations;
    return finding;
  }
  const DesiredAnnotation& desired = deviation.desired;
  if (write.is_existing_load_balancer() &&
      write.author_of(desired.annotation->key) == kube::Author::webhook)
    finding.what.message = format_message_prefix(write, desired) +
                           " keeps its old value on a live load balancer, instead of " +
                           format_redacted_value(desired, *deviation.desired_value);
  return with_repair_hint(std::move(finding), write, desired, *deviation.desired_value);
}

Finding make_refused_value_finding(ServiceWrite& write, const AnnotationDeviation& deviation) {
  Finding finding = make_value_differs_from_rule_finding(write, deviation);
  finding.what.hint = hint_for_refused_annotation_value(write, deviation);
  return finding;
}

// Returns the finding that a rule's template cannot be filled in. The message says whether the
// Service keeps its present value, or gets no such annotation.
Finding make_unresolved_template_finding(ServiceWrite& write,
                                         const AnnotationDeviation& deviation) {
  const DesiredAnnotation& desired = deviation.desired;
  const std::string& reason = deviation.desired_value.error().message;
  if (deviation.value)
    return make_desired_annotation_finding(
        desired, code::service_unresolved_template,
        format_message_prefix(write, desired) + " may be stale: " + reason, "it was kept");
  return make_desired_annotation_finding(
      desired, code::service_unresolved_template,
      "annotation " + desired.annotation->key + " cannot be added: " + reason,
      desired.annotation->key == scraped_port_key
          ? "without a port, Prometheus would scrape every port, so the rule "
            "adds no prometheus.io/ annotation"
          : "only this annotation is left out");
}

// The mutating and the validating webhook use the same message, so that the API server, which drops
// duplicate warnings, shows it once.
Finding make_unpatched_annotation_finding(ServiceWrite& write, const AnnotationAddition& addition,
                                          const FindingInfo& info) {
  const DesiredAnnotation& desired = addition.desired;
  const std::string& key = desired.annotation->key;
  const std::string quoted_value = format_redacted_value(desired, addition.value);
  const EvidenceSet evidence = evidence_if(!desired.is_enforced(), Evidence::patched_if_enforced);
  if (addition.replaced) {
    const char* complaint =
        desired.is_enforced() ? " is stale and must be " : " is stale and would become ";
    Finding finding = make_desired_annotation_finding(
        desired, info, format_message_prefix(write, desired) + complaint + quoted_value);
    finding.evidence = evidence;
    // The webhook replaces the stale value in the next update only if the rule applies to UPDATE.
    if (covers(desired.rule->filter, kube::Operation::update))
      finding.annotation.update = key + "=" + redacted_value(desired, addition.value);
    if (!write.is_read_only_check_of_existing_service() ||
        !webhook_adds_annotation_on_update(desired))
      return with_repair_hint(std::move(finding), write, desired, addition.value);
    finding.what.hint = "scan --annotate updates it";
    finding.step = Step{.start = 0, .needs_webhook = true};
    return finding;
  }
  const char* complaint = desired.is_enforced() ? " is missing" : " is missing and would be added";
  Finding finding =
      with_rule_reason(make_desired_annotation_finding(
                           desired, info, "annotation " + key + ": " + quoted_value + complaint),
                       desired);
  finding.evidence = evidence;
  finding.annotation.missing = key + "=" + redacted_value(desired, addition.value);
  return finding;
}

Finding make_cannot_add_annotation_finding(ServiceWrite& write, const DesiredAnnotation& desired) {
  const auto desired_value = write.desired_annotations().value_of(desired);
  if (desired_value.has_value() && write.configures_existing_load_balancer(desired))
    return make_load_balancer_setting_finding(write, desired, *desired_value);
  const std::string complaint =
      desired_value.has_value()
          ? " is missing and is not added in this write; set it to " +
                format_redacted_value(desired, *desired_value)
          : " is missing and cannot be added: " + desired_value.error().message;
  return with_rule_reason(
      make_desired_annotation_finding(desired, code::service_missing_annotation,
                                      format_message_prefix(write, desired) + complaint),
      desired);
}

}  // namespace tempo_admission::policy
