// A rule of the policy selects Services and lists annotations for them, such as example.com/team:
// tracing. This header finds the rules that select one Service, and the annotations that the
// Service should therefore have.
//
// By default, a rule only adds what is missing. A rule with the option `exact` also refuses any
// other value, and a rule with `required` refuses a Service that ends up without the annotation.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/judge/review.hpp"
#include "policy/model/service_rule.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// This annotation is a special case for value_of() below. Its value must be the pods' port and not
// the Service's, because Prometheus connects to the pods.
inline constexpr std::string_view scraped_port_key = "prometheus.io/port";

// A claim is one annotation that one rule wants on the Service.
struct DesiredAnnotation {
  const AnnotationRule* annotation;  // This has the key and the value as the policy gives them.
  const ServiceRule* rule;
  std::size_t rule_index;  // This is an index into DesiredAnnotations::selecting_rules().
  bool is_exact = false;   // The rule's option `exact` applies to this annotation.
  // A rule can be limited to CREATE or to UPDATE. In the other operation, the rule may add nothing
  // new. The rule may still put back a stored annotation that an update drops.
  bool may_add = true;

  [[nodiscard]] bool is_enforced() const { return rule->mode == Mode::enforce; }
  // Returns whether the value is a template that reads the Service, such as "{{ namespace }}".
  [[nodiscard]] bool depends_on_service() const;
};

// Collects the claims on one Service. `review` has the admission request and the policy, and
// `service` is the request's new or stored object. The class borrows both.
class DesiredAnnotations {
 public:
  DesiredAnnotations(const Review& review, const kube::Object& service);

  // Returns the rules that select the Service and have something to do in this write, in policy
  // order.
  [[nodiscard]] const std::vector<const ServiceRule*>& selecting_rules() const {
    return selecting_rules_;
  }
  // Returns the claims that decide the values. If several rules want the same key, the claims that
  // lose are left out.
  [[nodiscard]] const std::vector<DesiredAnnotation>& claims() const { return claims_; }
  // Returns the claims of all rules with `required` or `exact`, for checking that their keys are
  // present. A claim is listed here even if another rule decides the value.
  [[nodiscard]] const std::vector<DesiredAnnotation>& mandatory_claims() const {
    return mandatory_claims_;
  }
  // Returns whether some rule wants an annotation with this key.
  [[nodiscard]] bool has_claim_on(std::string_view key) const;
  // Returns the claim's value for this Service. The error says what the Service lacks to fill in
  // the template, such as a label.
  [[nodiscard]] Result<std::string> value_of(const DesiredAnnotation& claim);
  // Returns the Service's ports, which are parsed on the first call.
  [[nodiscard]] const std::vector<kube::ServicePort>& ports();

 private:
  [[nodiscard]] bool is_selected_by(const ServiceRule& rule);
  [[nodiscard]] bool may_add(const ServiceRule& rule) const;
  [[nodiscard]] bool may_put_back(const ServiceRule& rule) const;
  // A rule has its own `annotations`. All rules also share the policy's `commonAnnotations`.
  void claim_own_annotations(std::size_t rule_index);
  void claim_common_annotations(std::size_t rule_index);
  void add_if_key_is_free(const DesiredAnnotation& claim);

  const Review& review_;
  const kube::AdmissionRequest& request_;
  const kube::Object& service_;
  std::optional<std::vector<kube::ServicePort>> ports_;
  std::vector<const ServiceRule*> selecting_rules_;
  std::vector<DesiredAnnotation> claims_;
  std::vector<DesiredAnnotation> mandatory_claims_;
};

// Returns whether the request creates a Service of the type LoadBalancer, or changes a Service to
// that type.
[[nodiscard]] bool becomes_load_balancer(const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
