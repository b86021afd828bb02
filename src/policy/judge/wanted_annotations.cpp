#include "policy/judge/wanted_annotations.hpp"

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
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

bool has_port(const std::vector<kube::ServicePort>& ports, const std::string& name) {
  return std::any_of(ports.begin(), ports.end(),
                     [&](const auto& p) { return p.name == name && p.can_serve_http(); });
}

bool looks_at_ports(const ServiceRule& rule) {
  return !rule.ports.empty() || !rule.without_ports.empty();
}

// A manifest may leave out what the API server fills in.
bool takes_type(const ServiceRule& rule, const kube::Object& service) {
  if (rule.types.empty() && !rule.is_headless.has_value()) return true;
  const kube::JsonValue spec = service.json()["spec"];
  const std::string_view type = spec["type"].string_or_empty();
  const bool is_headless = spec["clusterIP"].string_or_empty() == "None";
  return (rule.types.empty() || is_one_of(type.empty() ? "ClusterIP" : type, rule.types)) &&
         rule.is_headless.value_or(is_headless) == is_headless;
}

}  // namespace

bool Claim::is_templated() const {
  const auto* value = std::get_if<ValueTemplate>(&annotation->value);
  return value != nullptr && !value->literal();
}

WantedAnnotations::WantedAnnotations(const Review& review, const kube::Object& service)
    : request_(review.request), service_(service) {
  const Model& model = review.model;
  std::size_t most = 0;
  std::vector<const ServiceRule*> for_new_services;
  for (const auto& rule : model.services) {
    if (!is_selected_by(rule)) continue;
    if (!review.is_covered_by(rule.filter)) {
      if (!covers(rule.filter, kube::Operation::create)) continue;
      if (!becomes_load_balancer(request_)) {
        for_new_services.push_back(&rule);
        continue;
      }
    }
    hits_.push_back(&rule);
    most += rule.annotations.size() + model.common_annotations.size();
  }
  claims_.reserve(most);
  claim_annotations(model);
  for (const ServiceRule* rule : for_new_services) keep_annotations_of(*rule);
}

bool WantedAnnotations::is_selected_by(const ServiceRule& rule) {
  return rule.mode != Mode::off && selects(rule.filter, service_, request_) &&
         takes_type(rule, service_) && (!looks_at_ports(rule) || takes_ports(rule, ports()));
}

void WantedAnnotations::keep_annotations_of(const ServiceRule& rule) {
  if (has_any(rule.skip_when_annotation, service_.annotations())) return;
  const std::size_t earlier = claims_.size();
  for (const auto& annotation : rule.annotations)
    if (request_.old_object.annotations().contains(annotation.key))
      claim({.annotation = &annotation, .rule = &rule, .hit = hits_.size(), .only_keeps = true});
  if (claims_.size() > earlier) hits_.push_back(&rule);
}

void WantedAnnotations::claim_annotations(const Model& model) {
  // A rule that insists on a value comes first, so that no other can lift its demand.
  for (std::size_t hit = 0; hit < hits_.size(); ++hit)
    if (hits_[hit]->is_exact) claim_own_annotations(hit);
  for (std::size_t hit = 0; hit < hits_.size(); ++hit)
    if (!hits_[hit]->is_exact) claim_own_annotations(hit);
  for (std::size_t hit = 0; hit < hits_.size(); ++hit)
    for (const auto& annotation : model.common_annotations) claim({&annotation, hits_[hit], hit});
}

void WantedAnnotations::claim_own_annotations(std::size_t hit) {
  const ServiceRule* rule = hits_[hit];
  if (has_any(rule->skip_when_annotation, service_.annotations())) return;
  for (const auto& annotation : rule->annotations) claim({&annotation, rule, hit, rule->is_exact});
}

// A rule in audit or warn must not change what enforced rules do: an annotation that it claims
// stays available to them.
void WantedAnnotations::claim(const Claim& wanted) {
  for (const auto& earlier : claims_) {
    const bool stands_in_the_way = earlier.is_enforced() || !wanted.is_enforced();
    if (earlier.annotation->key == wanted.annotation->key && stands_in_the_way) return;
  }
  claims_.push_back(wanted);
}

Result<std::string> WantedAnnotations::value_of(const Claim& claim) {
  const auto& [key, source] = *claim.annotation;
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

bool takes_ports(const ServiceRule& rule, const std::vector<kube::ServicePort>& ports) {
  const auto is_there = [&](const std::string& name) { return has_port(ports, name); };
  return (rule.ports.empty() || std::any_of(rule.ports.begin(), rule.ports.end(), is_there)) &&
         std::none_of(rule.without_ports.begin(), rule.without_ports.end(), is_there);
}

}  // namespace tempo_admission::policy
