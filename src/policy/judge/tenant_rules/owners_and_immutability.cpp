// Checks two updates that could get around a rule's protection of tenants without touching a file:
// a new ownerReference, and `immutable: true`.
#include "policy/judge/tenant_rules/owners_and_immutability.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "policy/judge/config_map_under_rule.hpp"
#include "policy/judge/text_kinds.hpp"
#include "policy/model/text_rule.hpp"
#include "policy/tenants/change_control.hpp"
#include "policy/verdict/rule_result.hpp"
#include "policy/verdict/tenant_findings.hpp"
#include "tempo_admission/base/diagnostic.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/deletion.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {
namespace {

// Reports the finding with `consequence` prefixed to its message, unless the rule already has a
// finding with that code.
void add_finding_if_code_is_new(Finding finding, std::string_view consequence,
                                TenantFindings& findings) {
  const auto has_same_code = [&](const Finding& other) {
    return other.what.code == finding.what.code;
  };
  if (std::ranges::any_of(findings.listed(), has_same_code)) return;
  finding.what.message.insert(0, consequence);
  findings.add(std::move(finding));
}

bool becomes_immutable(const kube::AdmissionRequest& request) {
  const auto is_immutable = [](const kube::Object& object) {
    return object.json()["immutable"].boolean().value_or(false);
  };
  return request.operation == kube::Operation::update && is_immutable(request.object) &&
         !is_immutable(request.old_object);
}

// Kubernetes deletes a ConfigMap once its owner is gone, and that deletion does not show which user
// caused it. So adding an owner is checked as if the same user deleted the ConfigMap now.
void check_new_owner(ConfigMapUnderRule& config_map) {
  auto request = config_map.request;
  request.operation = kube::Operation::remove;
  request.object = kube::Object();
  ConfigMapUnderRule simulated_deletion{.review = config_map.review,
                                        .rule = config_map.rule,
                                        .request = request,
                                        .readings = config_map.readings,
                                        .files = config_map.files};
  simulated_deletion.was_selected =
      true;  // The rule selects the old object, as in the real request.
  const auto run_usual_checks = kind_of(simulated_deletion.rule.format).check;
  run_usual_checks(simulated_deletion);
  WeighedFindings of_deletion = std::move(simulated_deletion.findings).close();
  constexpr std::string_view consequence =
      "a new ownerReference would let Kubernetes delete this ConfigMap; ";
  for (Finding& finding : of_deletion.findings)
    add_finding_if_code_is_new(std::move(finding), consequence, config_map.findings);
  for (SuppressedFinding& suppressed : of_deletion.suppressed)
    add_finding_if_code_is_new(std::move(suppressed.finding), consequence, config_map.findings);
}

// The data of an immutable ConfigMap can never change again. So the user must be among the rule's
// `allowedChangers`, as for a change of the tenants.
void check_making_immutable(ConfigMapUnderRule& config_map) {
  // The user is checked only if the request comes from the API server. An offline check has none.
  const auto source_of_request = config_map.review.terms.asker;
  auto refusals = check_changer(config_map.rule, config_map.request, source_of_request);
  // A finding needs a data key as its location, even if it concerns the whole ConfigMap.
  const std::string& reported_key = config_map.rule.keys.front();
  for (Diagnostic& refusal : refusals)
    add_finding_if_code_is_new(
        {.mode = config_map.rule.mode, .key = reported_key, .what = std::move(refusal)},
        "immutable: true blocks all later changes: ", config_map.findings);
}

}  // namespace

void check_owners_and_immutability(ConfigMapUnderRule& config_map) {
  const bool rule_selects_old_object = config_map.was_selected;
  if (!rule_selects_old_object) return;  // The rule has no stored tenants to protect.
  if (judges_deletion(config_map.rule) && adds_owner_reference(config_map.request))
    check_new_owner(config_map);
  if (becomes_immutable(config_map.request)) check_making_immutable(config_map);
}

}  // namespace tempo_admission::policy
