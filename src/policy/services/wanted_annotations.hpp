// Which rules select one Service, and which annotations they give it. Knows nothing of the values
// that the Service has, or of findings.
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

// An annotation that a rule gives the Service.
struct Claim {
  const AnnotationRule* annotation;
  const ServiceRule* rule;
  std::size_t hit;  // index into WantedAnnotations::hits()
  bool is_exact = false;
  bool only_keeps = false;  // the rule's `operations` let it add nothing in this write

  [[nodiscard]] bool is_enforced() const { return rule->mode == Mode::enforce; }
  // True if the value is made from the Service, and so can change with it.
  [[nodiscard]] bool is_templated() const;
};

// `service` is the request's new or stored object. Borrows everything it is given.
class WantedAnnotations {
 public:
  WantedAnnotations(const Review& review, const kube::Object& service);

  // The rules that select the Service and have something to do in this write, in policy order.
  [[nodiscard]] const std::vector<const ServiceRule*>& hits() const { return hits_; }
  // Those whose value counts, because no earlier rule provides their key.
  [[nodiscard]] const std::vector<Claim>& claims() const { return claims_; }
  // The own annotations of every rule with `required` or `exact`, whichever rule provides the key.
  [[nodiscard]] const std::vector<Claim>& demands() const { return demands_; }
  // Error: what the Service lacks for the template.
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

// The cloud creates a load balancer then, so the Service counts as new.
[[nodiscard]] bool becomes_load_balancer(const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
