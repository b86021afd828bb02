// Plans the patch that gives a Service the annotations which the policy's rules call for.
//
// The rule's value may be a template, such as {{ label "team" }}, which is filled in from the
// Service. Only enforced rules really patch. Rules that warn or audit are planned too, to show what
// they would do.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "policy/model/service_rule.hpp"
#include "policy/services/desired_annotations.hpp"
#include "policy/services/service_write.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// A value that the patch writes, because the annotation is missing or outdated.
struct AnnotationAddition {
  DesiredAnnotation desired;
  std::string value;
  std::optional<std::string_view> replaced = std::nullopt;  // The outdated value, if any.
};

// An annotation that will still differ from its desired value after the patch.
struct AnnotationDeviation {
  DesiredAnnotation desired;
  // The value that the Service keeps, or nullopt if the annotation stays absent.
  std::optional<std::string_view> value;
  // The rule's value, or the reason why its template cannot be filled in.
  Result<std::string> desired_value;

  [[nodiscard]] bool template_failed() const { return !desired_value.has_value(); }
};

// Records that all additions were dropped, because they would make the annotations too large.
struct AnnotationSizeOverflow {
  const ServiceRule* rule;  // The rule of the first addition.
  std::size_t bytes;        // The total size that the annotations would have had.
};

// Returns the value as a message may show it. A rule can read its value from a file. Such a value
// may be secret, so the file's name is shown instead.
[[nodiscard]] std::string redacted_value(const DesiredAnnotation& desired, std::string_view value);

// Compares a Service's annotations with those that the rules want. The result is the values to
// write (additions), and the differences that will remain (deviations). `write` must outlive the
// plan.
class AnnotationPlan {
 public:
  explicit AnnotationPlan(ServiceWrite& write);

  [[nodiscard]] const std::vector<AnnotationAddition>& additions() const { return additions_; }
  [[nodiscard]] const std::vector<AnnotationDeviation>& deviations() const { return deviations_; }
  [[nodiscard]] const std::optional<AnnotationSizeOverflow>& overflow() const { return overflow_; }
  // Returns the planned addition for `desired`, or null if there is none.
  [[nodiscard]] const AnnotationAddition* find_addition(const DesiredAnnotation& desired) const;
  // Returns the value of the annotation after the patch, or "" if there is none. A missing
  // annotation counts as added even if its rule only warns or audits.
  [[nodiscard]] std::string_view value_after_patch(std::string_view key) const;

  // Sets `decision.patch` to the additions of the enforced rules, and `decision.would_patch` to the
  // additions of the other rules.
  void move_patches_into(ReviewResult& result) &&;

 private:
  void plan_annotation(const DesiredAnnotation& desired);
  void plan_missing_annotation(const DesiredAnnotation& desired, std::string desired_value);
  // Returns whether to restore the `stored` value of an annotation that an update removes.
  [[nodiscard]] bool should_restore_removed_annotation(const DesiredAnnotation& desired,
                                                       std::string_view stored,
                                                       std::string_view desired_value) const;
  // Drops a rule's prometheus.io/ additions if the rule cannot fill in prometheus.io/port.
  void drop_prometheus_annotations_without_port();
  void drop_additions_if_too_large();
  [[nodiscard]] std::size_t bytes_after_patch() const;

  // Returns the new text of tempo-admission.io/added, the annotation that lists the values which
  // the webhook has added. Returns nullopt if the patch should not change that annotation.
  [[nodiscard]] std::optional<std::string> build_tracking_annotation_if_changed() const;

  ServiceWrite& write_;
  std::vector<AnnotationAddition> additions_;
  std::vector<AnnotationDeviation> deviations_;
  std::optional<AnnotationSizeOverflow> overflow_;
};

}  // namespace tempo_admission::policy
