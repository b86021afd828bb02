// Finds the rules that select a Service (the hits) and the annotations that they give it (the
// claims), and settles which rule provides a key that several of them name.
#include "policy/services/wanted_annotations.hpp"

#include <algorithm>
#include <cstddef>
#include <string>
#include <string_view>
#include <variant>
#include <vector>
#include "policy/judge/review.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/model/value_template.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {

bool Claim::is_templated() const {
  const auto* value = std::get_if<ValueTemplate>(&annotation->value);
  return value != nullptr && !value->literal();
}

WantedAnnotations::WantedAnnotations(const Review& review, const kube::Object& service)
    : review_(review), request_(review.request), service_(service) {
  const Model& model = review.model;
  std::size_t max_claims = 0;
  for (const auto& rule : model.services) {
    if (!is_selected_by(rule)) continue;
    if (!may_add(rule) && !rule.makes_demands() && !has_something_to_keep(rule)) continue;
    hits_.push_back(&rule);
    max_claims += rule.annotations.size() + model.common_annotations.size();
  }
  claims_.reserve(max_claims);
  // The first claim on a key wins. Rules with `exact` go first, so that no other rule overrides
  // them. The annotations that are common to all rules go last.
  for (const bool is_exact : {true, false})
    for (std::size_t hit = 0; hit < hits_.size(); ++hit)
      if (hits_[hit]->is_exact == is_exact) claim_own_annotations(hit);
  for (std::size_t hit = 0; hit < hits_.size(); ++hit)
    for (const auto& annotation : model.common_annotations)
      claim({.annotation = &annotation,
             .rule = hits_[hit],
             .hit = hit,
             .is_exact = false,
             .only_keeps = !may_add(*hits_[hit])});
}

bool WantedAnnotations::is_selected_by(const ServiceRule& rule) {
  return rule.mode != Mode::off && selects(rule.filter, service_, request_) &&
         takes_type(rule, service_) && (!rule.looks_at_ports() || takes_ports(rule, ports()));
}

// Returns whether the rule's `operations` include this write. Becoming a load balancer counts as a
// creation.
bool WantedAnnotations::may_add(const ServiceRule& rule) const {
  return review_.is_covered_by(rule.filter) ||
         (covers(rule.filter, kube::Operation::create) && becomes_load_balancer(request_));
}

// Returns whether the stored Service has one of the rule's annotations. Even a rule that may add
// nothing can put such an annotation back if an update drops it.
bool WantedAnnotations::has_something_to_keep(const ServiceRule& rule) const {
  const auto is_stored = [&](const AnnotationRule& annotation) {
    return request_.old_object.annotations().contains(annotation.key);
  };
  return (std::ranges::any_of(rule.annotations, is_stored) &&
          !has_any(rule.skip_when_annotation, service_.annotations())) ||
         std::ranges::any_of(review_.model.common_annotations, is_stored);
}

void WantedAnnotations::claim_own_annotations(std::size_t hit) {
  const ServiceRule* rule = hits_[hit];
  if (has_any(rule->skip_when_annotation, service_.annotations())) return;
  const bool only_keeps = !may_add(*rule);
  for (const auto& annotation : rule->annotations) {
    const Claim rule_claim{.annotation = &annotation,
                           .rule = rule,
                           .hit = hit,
                           .is_exact = rule->is_exact,
                           .only_keeps = only_keeps};
    claim(rule_claim);
    if (rule->makes_demands()) demands_.push_back(rule_claim);
  }
}

// Adds the claim, unless an earlier one has taken its key. A rule that only warns or audits never
// takes a key from an enforced rule.
void WantedAnnotations::claim(const Claim& wanted) {
  // A rule with nothing to add, to insist on or to put back leaves the key to later rules.
  if (wanted.only_keeps && !wanted.is_exact &&
      !request_.old_object.annotations().contains(wanted.annotation->key))
    return;
  for (const auto& earlier : claims_) {
    const bool stands_in_the_way = earlier.is_enforced() || !wanted.is_enforced();
    if (earlier.annotation->key == wanted.annotation->key && stands_in_the_way) return;
  }
  claims_.push_back(wanted);
}

Result<std::string> WantedAnnotations::value_of(const Claim& claim) {
  const auto& [key, source] = *claim.annotation;
  // An injected value comes from a file. If its contents are unknown, the Service's value is
  // accepted.
  if (const auto* injected = std::get_if<InjectedValue>(&source))
    return injected->is_known ? injected->value
                              : std::string(service_.annotations().find(key).value_or(""));
  const auto& value = std::get<ValueTemplate>(source);
  if (const auto literal = value.literal()) return std::string(*literal);
  return render(value, {.namespace_name = request_.namespace_name,
                        .name = request_.name,
                        .object = service_,
                        .ports = ports(),
                        .needs_port_of_pods = key == scraped_port_key});
}

const std::vector<kube::ServicePort>& WantedAnnotations::ports() {
  if (!ports_) ports_ = service_.service_ports();
  return *ports_;
}

bool becomes_load_balancer(const kube::AdmissionRequest& request) {
  return is_load_balancer(request.object) && !is_load_balancer(request.old_object);
}

}  // namespace tempo_admission::policy
