// An annotation of a Service may differ from the value in a rule of the policy. The webhook may
// then replace a value that it once added itself, but a value that a user has chosen must stay.
// This header distinguishes the two cases.
//
// A desired value may be a template, such as {{ port "http-metrics" }}, which is filled in from the
// Service.
#pragma once

#include <optional>
#include <string_view>

#include "policy/judge/review.hpp"
#include "policy/model/service_rule.hpp"
#include "policy/services/added_annotations.hpp"
#include "policy/services/desired_annotations.hpp"
#include "tempo_admission/kube/annotations.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::policy {

// Provides the facts about one creation or update of a Service. The commands `check` and `scan` use
// the class too, and present each Service as a creation. The Review, which holds the admission
// request and the policy, must outlive this object.
class ServiceWrite {
 public:
  explicit ServiceWrite(const Review& review)
      : review_(review), desired_annotations_(review, review.request.object) {}

  [[nodiscard]] const Review& review() const { return review_; }
  [[nodiscard]] const kube::Object& service() const { return review_.request.object; }
  // Returns the Service before the update. The object is absent in a creation.
  [[nodiscard]] const kube::Object& stored() const { return review_.request.old_object; }
  // Returns the desired annotations of the new Service.
  [[nodiscard]] DesiredAnnotations& desired_annotations() { return desired_annotations_; }

  // Returns whether the Service already exists and is only being inspected, not written. That is
  // the case for the command `scan`, and for the command `check` on the output of `kubectl get`.
  [[nodiscard]] bool is_read_only_check_of_existing_service() const;
  // Returns whether the Service has a load balancer already. A cloud provider may replace or expose
  // a load balancer whose annotations change.
  [[nodiscard]] bool is_existing_load_balancer() const;
  // Returns whether the annotation is a setting of a load balancer that already exists.
  [[nodiscard]] bool configures_existing_load_balancer(const DesiredAnnotation& desired) const;

  // Returns the parsed annotation tempo-admission.io/added, which lists the webhook's own values.
  [[nodiscard]] AddedAnnotations record() const;
  // Determines from managedFields whether a client, such as Helm, or a webhook wrote the
  // annotation.
  [[nodiscard]] kube::Author author_of(std::string_view key) const;
  // Returns whether `value` is in the stored Service, and is also what a rule's template yields for
  // that Service. For example, prometheus.io/port is "3200", and the stored port http-metrics is
  // 3200.
  [[nodiscard]] bool is_template_result_for_stored_service(const DesiredAnnotation& desired,
                                                           std::string_view value);

  // A value that the webhook has added can become outdated in three ways. Each function returns
  // whether the webhook may replace `present`, the Service's value, with the desired value.

  // Case 1: the value came from a template, and the Service has changed, for example its port.
  [[nodiscard]] bool may_replace_after_service_change(const DesiredAnnotation& desired,
                                                      std::string_view present);
  // Case 2: the rule has been edited since the webhook added the value.
  [[nodiscard]] bool may_replace_after_rule_change(const DesiredAnnotation& desired,
                                                   std::string_view present) const;
  // Case 3: a restore from a backup brings an old value back. managedFields then list the restoring
  // client as the author, so only tempo-admission.io/added shows that the value is the webhook's.
  [[nodiscard]] bool may_replace_after_restore(const DesiredAnnotation& desired,
                                               std::string_view present);

  // The next three functions determine whether the stored Service already had a problem, because
  // such a problem must not block an update. They return false if the write creates the Service, or
  // turns it into a load balancer.

  // Returns whether the rule selected the stored Service too.
  [[nodiscard]] bool was_already_selected_by(const ServiceRule& rule);
  // Returns whether the annotation's rule selected the stored Service, which lacked the annotation.
  [[nodiscard]] bool was_missing_before_update(const DesiredAnnotation& desired);
  // Returns whether the stored Service already had `value`, and that value was already wrong.
  [[nodiscard]] bool had_same_wrong_value_before_update(const DesiredAnnotation& desired,
                                                        std::string_view value);

 private:
  // Returns the desired annotations of the stored Service.
  [[nodiscard]] DesiredAnnotations& stored_desired_annotations();
  // Returns whether the command `scan` has listed the Service in a cluster.
  [[nodiscard]] bool is_from_scan() const;
  // Returns whether tempo-admission.io/added may be taken as proof that the webhook wrote the
  // value. Anyone who can write the Service can forge that annotation.
  [[nodiscard]] bool may_trust_tracking_annotation(const DesiredAnnotation& desired) const;
  // Returns whether writing the desired value would change an annotation of a live load balancer.
  [[nodiscard]] bool would_change_load_balancer(const DesiredAnnotation& desired);

  [[nodiscard]] bool is_update() const { return stored().present(); }
  [[nodiscard]] bool policy_has_rule(std::string_view name) const;
  [[nodiscard]] bool creates_service_or_load_balancer() const;

  const Review& review_;
  DesiredAnnotations desired_annotations_;
  std::optional<DesiredAnnotations> stored_desired_annotations_;
};

}  // namespace tempo_admission::policy
