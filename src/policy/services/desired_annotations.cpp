// Finds the rules of the policy that select a Service, and collects their desired annotations. If
// several rules set the same key, this file decides which rule determines the value.
//
// Two options make a rule's annotations mandatory: `exact` refuses any other value, and `required`
// refuses a Service that ends up without the annotation.
#include "policy/services/desired_annotations.hpp"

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

bool DesiredAnnotation::depends_on_service() const {
  const auto* value = std::get_if<ValueTemplate>(&annotation->value);
  return value != nullptr && !value->literal();
}

DesiredAnnotations::DesiredAnnotations(const Review& review, const kube::Object& service)
    : review_(review), request_(review.request), service_(service) {
  const Model& model = review.model;
  std::size_t max_annotations = 0;
  for (const auto& rule : model.services) {
    if (!is_selected_by(rule)) continue;
    const bool is_mandatory = rule.makes_demands();
    // A rule matters in this request if it may add an annotation, refuse the Service, or put back
    // an annotation that an update drops.
    const bool has_work = may_add(rule) || is_mandatory || may_restore_removed_annotation(rule);
    if (!has_work) continue;
    selecting_rules_.push_back(&rule);
    max_annotations += rule.annotations.size() + model.common_annotations.size();
  }
  effective_.reserve(max_annotations);
  // Annotations that are collected earlier take precedence. Rules with `exact` come first, so that
  // no other rule overrides them. The policy's `commonAnnotations`, which every rule adds besides
  // its own, come last.
  for (std::size_t index = 0; index < selecting_rules_.size(); ++index)
    if (selecting_rules_[index]->is_exact) collect_annotations_of_rule(index);
  for (std::size_t index = 0; index < selecting_rules_.size(); ++index)
    if (!selecting_rules_[index]->is_exact) collect_annotations_of_rule(index);
  for (std::size_t index = 0; index < selecting_rules_.size(); ++index)
    collect_common_annotations(index);
}

bool DesiredAnnotations::is_selected_by(const ServiceRule& rule) {
  return rule.mode != Mode::off && selects(rule.filter, service_, request_) &&
         takes_type(rule, service_) && (!rule.looks_at_ports() || takes_ports(rule, ports()));
}

// Returns whether the rule's `operations` (CREATE, UPDATE) let it add annotations in this request.
// A change to the type LoadBalancer counts as a creation, because the cloud provider creates the
// load balancer at that point.
bool DesiredAnnotations::may_add(const ServiceRule& rule) const {
  return review_.is_covered_by(rule.filter) ||
         (covers(rule.filter, kube::Operation::create) && becomes_load_balancer(request_));
}

// Returns whether the stored Service has one of the rule's annotations, which the rule could
// restore if the update removes it. That works even if may_add() is false. `skipWhenAnnotation`
// opts a Service out of the rule's own annotations, but not out of `commonAnnotations`.
bool DesiredAnnotations::may_restore_removed_annotation(const ServiceRule& rule) const {
  const auto is_stored = [&](const AnnotationRule& annotation) {
    return request_.old_object.annotations().contains(annotation.key);
  };
  return (std::ranges::any_of(rule.annotations, is_stored) &&
          !has_any(rule.skip_when_annotation, service_.annotations())) ||
         std::ranges::any_of(review_.model.common_annotations, is_stored);
}

void DesiredAnnotations::collect_annotations_of_rule(std::size_t rule_index) {
  const ServiceRule* rule = selecting_rules_[rule_index];
  if (has_any(rule->skip_when_annotation, service_.annotations())) return;
  const bool rule_may_add = may_add(*rule);
  const bool is_mandatory = rule->makes_demands();
  for (const auto& annotation : rule->annotations) {
    const DesiredAnnotation desired{.annotation = &annotation,
                                    .rule = rule,
                                    .rule_index = rule_index,
                                    .is_exact = rule->is_exact,
                                    .may_add = rule_may_add};
    add_unless_earlier_rule_sets_key(desired);
    // The key must be present even if another rule decides its value.
    if (is_mandatory) mandatory_.push_back(desired);
  }
}

void DesiredAnnotations::collect_common_annotations(std::size_t rule_index) {
  const ServiceRule* rule = selecting_rules_[rule_index];
  for (const auto& annotation : review_.model.common_annotations)
    add_unless_earlier_rule_sets_key({.annotation = &annotation,
                                      .rule = rule,
                                      .rule_index = rule_index,
                                      .is_exact = false,
                                      .may_add = may_add(*rule)});
}

void DesiredAnnotations::add_unless_earlier_rule_sets_key(const DesiredAnnotation& desired) {
  const std::string& key = desired.annotation->key;
  // Skips an annotation that this rule can neither add, enforce with `exact`, nor restore. A later
  // rule may then set the same key.
  if (!desired.may_add && !desired.is_exact && !request_.old_object.annotations().contains(key))
    return;
  for (const DesiredAnnotation& earlier : effective_) {
    // An earlier rule in `warn` or `audit` patches nothing, so it must not block an enforced rule
    // from setting the same key. Both annotations are kept in that case.
    if (desired.is_enforced() && !earlier.is_enforced()) continue;
    if (earlier.annotation->key == key) return;
  }
  effective_.push_back(desired);
}

bool DesiredAnnotations::contains_key(std::string_view key) const {
  return std::ranges::any_of(
      effective_, [&](const DesiredAnnotation& desired) { return desired.annotation->key == key; });
}

Result<std::string> DesiredAnnotations::value_of(const DesiredAnnotation& desired) {
  const auto& [key, source] = *desired.annotation;
  // The value comes from a file. If that file has not been read, whatever value the Service has now
  // counts as correct.
  if (const auto* injected = std::get_if<InjectedValue>(&source))
    return injected->is_known ? injected->value
                              : std::string(service_.annotations().find(key).value_or(""));
  const auto& value = std::get<ValueTemplate>(source);
  if (const auto literal = value.literal()) return std::string(*literal);
  // In prometheus.io/port, a template such as {{ port "http" }} must give the pods' port and not
  // the Service's, because Prometheus connects to the pods directly.
  return render(value, {.namespace_name = request_.namespace_name,
                        .name = request_.name,
                        .object = service_,
                        .ports = ports(),
                        .needs_port_of_pods = key == scraped_port_key});
}

const std::vector<kube::ServicePort>& DesiredAnnotations::ports() {
  if (!ports_) ports_ = service_.service_ports();
  return *ports_;
}

bool becomes_load_balancer(const kube::AdmissionRequest& request) {
  return is_load_balancer(request.object) && !is_load_balancer(request.old_object);
}

}  // namespace tempo_admission::policy
