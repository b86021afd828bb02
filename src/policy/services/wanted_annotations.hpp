// Finds the rules that select one Service, and the annotations that they give it. It knows nothing
// of the values that the Service has, or of findings.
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

// Prometheus connects to the pods at this port, not to the Service.
inline constexpr std::string_view scraped_port_key = "prometheus.io/port";

// A claim is an annotation that a rule gives the Service.
struct Claim {
  const AnnotationRule* annotation;
  const ServiceRule* rule;
  std::size_t hit;  // The rule has this index in WantedAnnotations::hits().
  bool is_exact = false;
  bool only_keeps = false;  // The rule's `operations` let it add nothing in this write.

  [[nodiscard]] bool is_enforced() const { return rule->mode == Mode::enforce; }
  // Returns true if the value is made from the Service, and so can change with it.
  [[nodiscard]] bool is_templated() const;
};

// Collects the claims on `service`, which is the request's new or stored object. It borrows its
// arguments.
class WantedAnnotations {
 public:
  WantedAnnotations(const Review& review, const kube::Object& service);

  // Returns the rules that select the Service and have something to do in this write, in policy
  // order.
  [[nodiscard]] const std::vector<const ServiceRule*>& hits() const { return hits_; }
  // Returns the claims whose value counts, because no earlier rule provides their key.
  [[nodiscard]] const std::vector<Claim>& claims() const { return claims_; }
  // Returns the annotations listed in every rule with `required` or `exact`, whichever rule
  // provides the key.
  [[nodiscard]] const std::vector<Claim>& demands() const { return demands_; }
  // Returns the value, or an error that says what the Service lacks for the template.
  [[nodiscard]] Result<std::string> value_of(const Claim& claim);
  [[nodiscard]] const std::vector<kube::ServicePort>& ports();

 private:
  [[nodiscard]] bool is_selected_by(const ServiceRule& rule);
  [[nodiscard]] bool may_add(const ServiceRule& rule) const;
  [[nodiscard]] bool has_something_to_keep(const ServiceRule& rule) const;
  void claim_own_annotations(std::size_t hit);
  void claim(const Claim& wanted);

  const Review& review_;
  const kube::AdmissionRequest& request_;
  const kube::Object& service_;
  std::optional<std::vector<kube::ServicePort>> ports_;
  std::vector<const ServiceRule*> hits_;
  std::vector<Claim> claims_;
  std::vector<Claim> demands_;
};

// Returns whether the write makes the cloud create a load balancer. The Service then counts as new.
[[nodiscard]] bool becomes_load_balancer(const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
