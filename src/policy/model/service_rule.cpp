#include "policy/model/service_rule.hpp"

#include <algorithm>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "policy/model/value_template.hpp"
#include "tempo_admission/base/words.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/service_annotations.hpp"

namespace tempo_admission::policy {
namespace {

std::string describe_required_type(const ServiceRule& rule) {
  std::vector<std::string> traits;
  if (!rule.types.empty()) traits.push_back("of the type " + joined(rule.types, " or "));
  if (rule.is_headless) traits.emplace_back(*rule.is_headless ? "headless" : "not headless");
  return "is only for Services that are " + joined(traits, " and ");
}

}  // namespace

bool asks_for_scrapes(const ServiceRule& rule) {
  return std::ranges::any_of(rule.annotations, [](const AnnotationRule& annotation) {
    const auto* value = std::get_if<ValueTemplate>(&annotation.value);
    return annotation.key == kube::scrape_annotation && value != nullptr &&
           value->literal() == "true";
  });
}

bool has_listed_type(const ServiceRule& rule, const kube::Object& service) {
  if (rule.types.empty()) return true;
  const std::string_view type = service.json()["spec"]["type"].string_or_empty();
  // A manifest may leave out the type, which the API server then sets to ClusterIP.
  return is_one_of(type.empty() ? "ClusterIP" : type, rule.types);
}

// Returns whether the Service matches the rule's `types` and `headless` conditions. Every Service
// matches a condition that the rule omits.
bool takes_type(const ServiceRule& rule, const kube::Object& service) {
  return has_listed_type(rule, service) &&
         (!rule.is_headless.has_value() || *rule.is_headless == is_headless(service));
}

// Returns whether the Service has one of the rule's `ports`, if the rule lists any, and none of its
// `without_ports`.
bool takes_ports(const ServiceRule& rule, const std::vector<kube::ServicePort>& ports) {
  return (rule.ports.empty() || rule.ports.first_in(ports) != nullptr) &&
         rule.without_ports.first_in(ports) == nullptr;
}

std::vector<UnmetSpecCondition> find_unmet_spec_conditions(const ServiceRule& rule,
                                                           const kube::Object& service) {
  using Kind = UnmetSpecCondition::Kind;
  const std::vector<kube::ServicePort> ports = service.service_ports();
  std::vector<UnmetSpecCondition> unmet;
  if (!takes_type(rule, service)) unmet.push_back({Kind::type, describe_required_type(rule)});
  if (!rule.ports.empty() && rule.ports.first_in(ports) == nullptr)
    unmet.push_back({Kind::ports, "needs a TCP port " + rule.ports.words()});
  if (rule.without_ports.first_in(ports) != nullptr)
    unmet.push_back(
        {Kind::without_ports, "is not for a Service with a port " + rule.without_ports.words()});
  return unmet;
}

}  // namespace tempo_admission::policy
