// An annotation of a Service may differ from what a rule of the policy wants. The webhook may then
// replace a value that it once added itself. A value that a user has chosen must stay. This header
// tells the two apart.
//
// A claim's value may be a template of the policy, such as {{ port "http-metrics" }}, which is
// filled in from the Service.
#pragma once

#include <optional>
#include <string_view>

#include "policy/judge/review.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/added_annotations.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Answers questions about one creation or update of a Service. The commands `check` and `scan` use
// the class too, and present each Service as a creation. The class borrows the Review, which has
// the admission request and the policy.
class ServiceWrite {
 public:
  explicit ServiceWrite(const Review& review)
      : review_(review), wanted_(review, review.request.object) {}

  [[nodiscard]] const Review& review() const { return review_; }
  [[nodiscard]] const kube::Object& service() const { return review_.request.object; }
  // Returns the Service before the update. The object is absent in a creation.
  [[nodiscard]] const kube::Object& stored() const { return review_.request.old_object; }
  // Returns the claims on the new Service.
  [[nodiscard]] DesiredAnnotations& wanted() { return wanted_; }

  // Returns whether the Service exists already, and nobody is writing it. That is always so for
  // `scan`. It is also so when the command `check` reads the output of `kubectl get`.
  [[nodiscard]] bool is_only_inspected() const;
  // Returns whether the Service has a load balancer already. A cloud may replace or expose a load
  // balancer whose annotations change.
  [[nodiscard]] bool is_live_load_balancer() const;

  // Returns the record, an annotation that lists what the webhook has added.
  [[nodiscard]] AddedAnnotations record() const;
  // Tells from managedFields whether a client, such as Helm, or some webhook wrote the annotation.
  [[nodiscard]] kube::Author author_of(std::string_view key) const;
  // Returns whether the stored annotation has `value`, and looks filled in from a rule's template.
  // For example, the annotation is "3200", and so is the stored Service's port http-metrics.
  [[nodiscard]] bool was_filled_in_as(const DesiredAnnotation& claim, std::string_view value);

  // A value that the webhook has added can get outdated in three ways. Each function returns
  // whether the webhook may replace `present`, the Service's value, with the claim's value.

  // 1. The value came from a template, and the Service has changed, for example its port.
  [[nodiscard]] bool may_replace_after_service_change(const DesiredAnnotation& claim,
                                                      std::string_view present);
  // 2. Somebody has edited the rule.
  [[nodiscard]] bool may_replace_after_rule_change(const DesiredAnnotation& claim,
                                                   std::string_view present) const;
  // 3. A backup brings an old value back. managedFields then name the restoring client as the
  // author, so only the record shows that the value is the webhook's.
  [[nodiscard]] bool may_replace_after_restore(const DesiredAnnotation& claim,
                                               std::string_view present);

  // The next three functions tell whether a fault is old, because an old fault must not block an
  // update. Nothing is old if the write creates the Service, or turns it into a load balancer.

  // Returns whether the rule selected the stored Service too.
  [[nodiscard]] bool already_selected_by(const ServiceRule& rule);
  // Returns whether the claim's rule selected the stored Service, which lacked the annotation.
  [[nodiscard]] bool already_lacked(const DesiredAnnotation& claim);
  // Returns whether the stored Service had `value`, and the claim wanted another value then too.
  [[nodiscard]] bool already_differed(const DesiredAnnotation& claim, std::string_view value);

 private:
  // Returns the claims on the stored Service.
  [[nodiscard]] DesiredAnnotations& wanted_of_stored();
  // Returns whether the command `scan` has listed the Service in a cluster.
  [[nodiscard]] bool is_asked_by_scan() const;
  // Returns whether the record is proof enough of a value's author. Any writer can forge a record.
  [[nodiscard]] bool may_trust_record(const DesiredAnnotation& claim) const;
  // Returns whether writing the claim's value would change what a live load balancer has stored.
  [[nodiscard]] bool would_change_load_balancer(const DesiredAnnotation& claim);

  [[nodiscard]] bool is_update() const { return stored().present(); }
  [[nodiscard]] bool policy_has_rule(std::string_view name) const;
  [[nodiscard]] bool creates_service_or_load_balancer() const;

  const Review& review_;
  DesiredAnnotations wanted_;
  std::optional<DesiredAnnotations> wanted_of_stored_;
};

}  // namespace tempo_admission::policy
