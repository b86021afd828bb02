// Words the findings about a Service and their hints. A claim is an annotation that a rule gives
// the Service. An addition is a claim that the patch would write, and a deviation one that stays
// unmet.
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
#include "tempo_admission/base/position.hpp"
#include "tempo_admission/base/shell.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {
namespace {

// Returns the start of a message. It names the Service, because one `helm upgrade` prints the
// warnings of many.
std::string service_and_key(const ServiceWrite& write, const Claim& claim) {
  const std::string_view name = write.review().request.name;
  return "Service " + std::string(name.empty() ? write.service().generate_name() : name) + ": " +
         claim.annotation->key;
}

std::string shown_value(const Claim& claim, std::string_view value) {
  return in_quotes(redacted_value(claim, value), '"');
}

Finding claim_finding(const Claim& claim, const FindingInfo& info, std::string message,
                      std::string hint = {}) {
  return annotation_finding(*claim.rule, info, claim.annotation->key, std::move(message),
                            std::move(hint));
}

// Sets a hint on how to repair the value, with a kubectl command if possible. If the rule is
// enforced on updates, the command removes the annotation, and the webhook adds the right value in
// the same request. Otherwise the command writes the value itself.
Finding with_repair(Finding finding, const ServiceWrite& write, const Claim& claim,
                    const std::string& wanted) {
  const kube::AdmissionRequest& request = write.review().request;
  const auto& [key, source] = *claim.annotation;
  std::string& hint = finding.what.hint;
  if (write.is_live_load_balancer()) {
    hint = "the webhook changes no value of a live load balancer; write it in the Service";
    return finding;
  }
  const bool is_put_back =
      claim.is_enforced() && covers(claim.rule->filter, kube::Operation::update);
  hint = "fix it where the Service is written";
  // A command needs the Service's name, and must not show a value from a file, which may be secret.
  if (request.name.empty() || (!is_put_back && std::holds_alternative<InjectedValue>(source)))
    return finding;
  const bool is_in_no_manifest =
      write.stored().present() && write.author_of(key) != kube::Author::client;
  hint = is_in_no_manifest ? "" : hint + "; if it is not written there, ";
  // The step marks where the command begins in the hint.
  finding.step = Step{.start = hint.size(), .needs_webhook = is_put_back};
  const ShellCommand annotate = write.review().terms.kubectl.with(
      {"annotate", "service", request.name, "-n", request.namespace_name});
  const ShellCommand repair =
      is_put_back ? annotate.with({key + '-'}) : annotate.with({"--overwrite", key + '=' + wanted});
  hint += "run: " + repair.text();
  return finding;
}

// Tells the user how to get a write accepted that a rule with `exact` has refused.
std::string way_to_exact_value(ServiceWrite& write, const Deviation& deviation) {
  const Claim& claim = deviation.claim;
  if (!deviation.wanted) {
    const bool is_required =
        std::ranges::any_of(write.wanted().demands(), [&](const Claim& demand) {
          return demand.rule->required && demand.annotation->key == claim.annotation->key;
        });
    return std::string("give the Service what the value needs") +
           (is_required ? "" : ", or remove the annotation in the same write");
  }
  const bool is_hidden = std::holds_alternative<InjectedValue>(claim.annotation->value);
  if (!is_hidden) return "set the annotation to that value";
  return claim.only_keeps ? "ask the owner of the policy for that value"
                          : "leave the annotation out, and the webhook adds it";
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

Finding different_value(ServiceWrite& write, const Deviation& deviation, Purpose purpose) {
  const auto& [claim, value, wanted] = deviation;
  const std::string complaint =
      wanted ? " is not " + shown_value(claim, *wanted) + ", the value of the rule"
             : " cannot have the value of the rule: " + wanted.error().message;
  Finding finding = claim_finding(claim, code::service_different_value,
                                  service_and_key(write, claim) + complaint, claim.rule->reason);
  if (purpose == Purpose::refusal) {
    std::string& hint = finding.what.hint;
    hint += (hint.empty() ? "" : "; ") + way_to_exact_value(write, deviation);
  }
  if (purpose == Purpose::refusal || !wanted) return finding;
  return with_repair(std::move(finding), write, claim, *wanted);
}

Finding unresolved_template(ServiceWrite& write, const Deviation& deviation) {
  const Claim& claim = deviation.claim;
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

// The message is the same in both phases, so that the API server, which drops duplicates, shows it
// once.
Finding not_added(ServiceWrite& write, const Addition& addition, const FindingInfo& info) {
  const Claim& claim = addition.claim;
  const std::string& key = claim.annotation->key;
  const std::string shown = shown_value(claim, addition.value);
  if (addition.replaced) {
    const char* complaint =
        claim.is_enforced() ? " is stale and must be " : " is stale and would become ";
    return with_repair(
        claim_finding(claim, info, service_and_key(write, claim) + complaint + shown), write, claim,
        addition.value);
  }
  const char* complaint = claim.is_enforced() ? " is missing" : " is missing and would be added";
  Finding finding = claim_finding(claim, info, "annotation " + key + ": " + shown + complaint,
                                  claim.rule->reason);
  finding.missing = key + "=" + redacted_value(claim, addition.value);
  return finding;
}

Finding lacking_annotation(ServiceWrite& write, const Claim& demand) {
  const auto wanted = write.wanted().value_of(demand);
  const std::string complaint =
      wanted
          ? " is missing and is not added in this write; set it to " + shown_value(demand, *wanted)
          : " is missing and cannot be added: " + wanted.error().message;
  return claim_finding(demand, code::service_missing_annotation,
                       service_and_key(write, demand) + complaint, demand.rule->reason);
}

}  // namespace tempo_admission::policy
