// An annotation of a Service may differ from what a rule of the policy wants. The webhook may then
// replace a value that it added itself, but not the value of a client such as Helm or kubectl. This
// header tells such cases apart.
//
// A claim is one annotation that one rule wants on the Service. Its value may be a template of the
// policy, such as {{ port "http-metrics" }}, which is filled in from the Service.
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
  [[nodiscard]] WantedAnnotations& wanted() { return wanted_; }

  // Returns whether the Service has a load balancer already. A cloud may replace or expose a load
  // balancer whose annotations change.
  [[nodiscard]] bool is_live_load_balancer() const;
  // Returns whether the stored value wins over the rule's value.
  [[nodiscard]] bool must_keep_stored_value(const Claim& claim) const {
    // For example, a rule that is only for CREATE may write no new value in an update.
    const bool is_rule_for_other_operation = !claim.may_add;
    return is_rule_for_other_operation || is_live_load_balancer();
  }

  // Returns the record, an annotation that lists what the webhook has added.
  [[nodiscard]] AddedAnnotations record() const;
  // Tells from managedFields whether a client or some webhook wrote the annotation.
  [[nodiscard]] kube::Author author_of(std::string_view key) const;
  // Returns whether the stored annotation has `value`, and looks filled in from a rule's template.
  // For example, the annotation is "3200", and so is the stored Service's port http-metrics.
  [[nodiscard]] bool is_from_template(const Claim& claim, std::string_view value);

  // In the next three functions, `value` is the Service's value, which differs from the claim's.
  // Each function tests one reason to replace that value.

  // Returns whether the webhook filled in the value from a template, and may fill it in again, for
  // example after the Service's port has changed.
  [[nodiscard]] bool may_change_with_service(const Claim& claim, std::string_view value);
  // Returns whether a rule of this policy added the value, and an edit of the rule may change it.
  [[nodiscard]] bool may_change_with_rule(const Claim& claim, std::string_view value) const;
  // Returns whether the record lists the value, and that alone permits replacing it. This is for a
  // restore from a backup, after which a client owns the values that the webhook once added.
  [[nodiscard]] bool may_renew_recorded_value(const Claim& claim, std::string_view value);

  // The next three functions tell whether a fault is old, because an old fault must not block an
  // update. Nothing is old if the write creates the Service, or turns it into a load balancer.

  // Returns whether the rule selected the stored Service too.
  [[nodiscard]] bool already_selected_by(const ServiceRule& rule);
  // Returns whether the claim's rule selected the stored Service, which lacked the annotation.
  [[nodiscard]] bool already_lacked(const Claim& claim);
  // Returns whether the stored Service had `value`, and the claim wanted another value then too.
  [[nodiscard]] bool already_differed(const Claim& claim, std::string_view value);

 private:
  // Returns the claims on the stored Service.
  [[nodiscard]] WantedAnnotations& wanted_of_stored();
  // Returns whether the command `scan` has listed the Service in a cluster.
  [[nodiscard]] bool is_asked_by_scan() const;
  // Returns whether the Service exists already, and nobody is writing it. That is always so for
  // `scan`. It is also so when the command `check` reads the output of `kubectl get`.
  [[nodiscard]] bool is_only_inspected() const;
  // Returns whether the next update of an inspected Service could give it the claim's value.
  [[nodiscard]] bool next_update_may_replace(const Claim& claim) const;

  // These two are parts of may_renew_recorded_value().
  [[nodiscard]] bool may_rely_on_record_alone(const Claim& claim) const;
  [[nodiscard]] bool exact_rule_may_renew(const Claim& claim, std::string_view value);

  [[nodiscard]] bool is_update() const { return stored().present(); }
  [[nodiscard]] bool policy_has_rule(std::string_view name) const;
  [[nodiscard]] bool creates_service_or_load_balancer() const;

  const Review& review_;
  WantedAnnotations wanted_;
  std::optional<WantedAnnotations> wanted_of_stored_;
};

}  // namespace tempo_admission::policy
