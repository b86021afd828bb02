// A rule of the policy selects Services and lists annotations for them. This header finds the rules
// that select one Service, and the annotations that the Service should therefore have.
//
// By default, a rule only adds missing annotations. A rule with the option `exact` also refuses any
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

// The port that Prometheus scrapes. A template in this annotation yields the pods' port and not the
// Service's, because Prometheus connects to the pods.
inline constexpr std::string_view scraped_port_key = "prometheus.io/port";

// One annotation that one rule wants the Service to have.
struct DesiredAnnotation {
  const AnnotationRule* annotation;  // The key and the value as the policy defines them.
  const ServiceRule* rule;
  std::size_t rule_index;  // An index into DesiredAnnotations::selecting_rules().
  bool is_exact = false;   // The rule's option `exact` applies to this annotation.
  // False if the rule's `operations` exclude this request. The rule then adds nothing new, but may
  // still put back a stored annotation that an update removes.
  bool may_add = true;

  [[nodiscard]] bool is_enforced() const { return rule->mode == Mode::enforce; }
  // Returns whether the value is a template that reads the Service, such as "{{ namespace }}".
  [[nodiscard]] bool depends_on_service() const;
};

// Collects the desired annotations of one Service. `review` holds the admission request and the
// policy, and `service` is the request's new or stored object. Both must outlive this object.
class DesiredAnnotations {
 public:
  DesiredAnnotations(const Review& review, const kube::Object& service);

  // Returns the rules that select the Service, in policy order. A rule is left out if it can
  // neither add, require nor restore an annotation in this write.
  [[nodiscard]] const std::vector<const ServiceRule*>& selecting_rules() const {
    return selecting_rules_;
  }
  // Returns the annotations that the rules want the Service to have. If several rules set the same
  // key, the overridden ones are left out.
  [[nodiscard]] const std::vector<DesiredAnnotation>& effective() const { return effective_; }
  // Returns the desired annotations of all rules with `required` or `exact`, whose keys must be
  // present. An annotation is listed here even if another rule determines its value.
  [[nodiscard]] const std::vector<DesiredAnnotation>& mandatory() const { return mandatory_; }
  // Returns whether some rule sets an annotation with this key.
  [[nodiscard]] bool contains_key(std::string_view key) const;
  // Returns the desired value for this Service. If a template cannot be filled in, the error
  // describes what the Service lacks, such as a label.
  [[nodiscard]] Result<std::string> value_of(const DesiredAnnotation& desired);
  // Returns the Service's ports, which are parsed on the first call.
  [[nodiscard]] const std::vector<kube::ServicePort>& ports();

 private:
  [[nodiscard]] bool is_selected_by(const ServiceRule& rule);
  [[nodiscard]] bool may_add(const ServiceRule& rule) const;
  [[nodiscard]] bool may_restore_removed_annotation(const ServiceRule& rule) const;
  // A rule has its own `annotations`. All rules also share the policy's `commonAnnotations`.
  void collect_annotations_of_rule(std::size_t rule_index);
  void collect_common_annotations(std::size_t rule_index);
  void add_unless_earlier_rule_sets_key(const DesiredAnnotation& desired);

  const Review& review_;
  const kube::AdmissionRequest& request_;
  const kube::Object& service_;
  std::optional<std::vector<kube::ServicePort>> ports_;
  std::vector<const ServiceRule*> selecting_rules_;
  std::vector<DesiredAnnotation> effective_;
  std::vector<DesiredAnnotation> mandatory_;
};

// Returns whether the request creates a Service of the type LoadBalancer, or changes a Service to
// that type.
[[nodiscard]] bool becomes_load_balancer(const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
