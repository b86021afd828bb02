// Describes one write of a Service: what the new and the stored object have, and who wrote it. It
// knows nothing of patches or findings. A claim is an annotation that a rule gives the Service.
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

// Tells where the value of an annotation comes from, and so whether the webhook may change it. It
// borrows the review.
class ServiceWrite {
 public:
  explicit ServiceWrite(const Review& review)
      : review_(review), wanted_(review, review.request.object) {}

  [[nodiscard]] const Review& review() const { return review_; }
  [[nodiscard]] const kube::Object& service() const { return review_.request.object; }
  [[nodiscard]] const kube::Object& stored() const { return review_.request.old_object; }
  [[nodiscard]] WantedAnnotations& wanted() { return wanted_; }

  // Returns true if the Service has a load balancer already. A cloud may replace or expose one
  // whose annotations change.
  [[nodiscard]] bool is_live_load_balancer() const;
  [[nodiscard]] bool keeps_stored_value(const Claim& claim) const {
    return claim.only_keeps || is_live_load_balancer();
  }

  // Returns the record, an annotation that lists what the webhook has added.
  [[nodiscard]] AddedAnnotations record() const;
  [[nodiscard]] kube::Author author_of(std::string_view key) const;
  // Returns true if a template gave this value to the stored Service.
  [[nodiscard]] bool is_from_template(const Claim& claim, std::string_view value);
  // Returns true if a template gave the value and no client wrote it, so that it may change with
  // the Service.
  [[nodiscard]] bool follows_service(const Claim& claim, std::string_view value);
  // Returns true if a rule of this policy has added the value, so that it may change with the rule.
  [[nodiscard]] bool follows_rule(const Claim& claim, std::string_view value) const;

  // Returns true if the record shows that the webhook once wrote the value, and the write creates
  // the Service or would be refused for that value. Field managers say nothing here, because
  // whoever restores a backup owns all of its fields.
  [[nodiscard]] bool renews_own_value(const Claim& claim, std::string_view value);

  // Returns true if the rule selected the stored Service too, and no load balancer is created.
  [[nodiscard]] bool was_under(const ServiceRule& rule);
  // These two return true if the stored Service broke the claim in the same way.
  [[nodiscard]] bool already_lacked(const Claim& claim);
  [[nodiscard]] bool already_differed(const Claim& claim, std::string_view value);

 private:
  [[nodiscard]] WantedAnnotations& wanted_of_stored();
  [[nodiscard]] bool is_from_cluster() const;
  [[nodiscard]] bool follows_at_next_update(const Claim& claim) const;
  [[nodiscard]] bool counts_as_new() const;

  const Review& review_;
  WantedAnnotations wanted_;
  std::optional<WantedAnnotations> wanted_of_stored_;
};

}  // namespace tempo_admission::policy
