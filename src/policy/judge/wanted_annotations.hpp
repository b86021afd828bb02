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

// An annotation that a rule requires and no earlier rule provides.
struct Claim {
  const AnnotationRule* annotation;
  const ServiceRule* rule;
  std::size_t hit;  // index into WantedAnnotations::hits()
  bool is_exact = false;
  bool only_keeps = false;  // its rule is for new Services, and the stored one has the key

  [[nodiscard]] bool is_enforced() const { return rule->mode == Mode::enforce; }
  // True if the value is made from the Service, and so can change with it.
  [[nodiscard]] bool is_templated() const;
};

// `service` is the request's new or stored object. Borrows everything it is given.
class WantedAnnotations {
 public:
  WantedAnnotations(const Review& review, const kube::Object& service);

  // The rules that select the Service, in policy order.
  [[nodiscard]] const std::vector<const ServiceRule*>& hits() const { return hits_; }
  [[nodiscard]] const std::vector<Claim>& claims() const { return claims_; }
  // Error: what the Service lacks for the template.
  [[nodiscard]] Result<std::string> value_of(const Claim& claim);
  [[nodiscard]] const std::vector<kube::ServicePort>& ports();

 private:
  void claim_annotations(const Model& model);
  void claim_own_annotations(std::size_t hit);
  void claim(const Claim& wanted);
  void keep_annotations_of(const ServiceRule& rule);
  [[nodiscard]] bool is_selected_by(const ServiceRule& rule);

  const kube::AdmissionRequest& request_;
  const kube::Object& service_;
  std::optional<std::vector<kube::ServicePort>> ports_;
  std::vector<const ServiceRule*> hits_;
  std::vector<Claim> claims_;
};

// The cloud creates a load balancer then, so the Service counts as new.
[[nodiscard]] bool becomes_load_balancer(const kube::AdmissionRequest& request);

// True if the rule is for a Service with these ports.
[[nodiscard]] bool takes_ports(const ServiceRule& rule,
                               const std::vector<kube::ServicePort>& ports);

}  // namespace tempo_admission::policy
