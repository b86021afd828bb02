// Plans the patch that gives a Service the annotations which the policy's rules want.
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
#include "policy/services/service_write.hpp"
#include "policy/services/wanted_annotations.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// An Addition is a value that the patch writes, because the annotation is missing or outdated.
struct Addition {
  DesiredAnnotation claim;
  std::string value;
  std::optional<std::string_view> replaced = std::nullopt;  // This is the outdated value, if any.
};

// A Deviation is an annotation that will still differ from its claim after the patch.
struct Deviation {
  DesiredAnnotation claim;
  // The value that the Service keeps, or nullopt if the annotation stays absent.
  std::optional<std::string_view> value;
  // The rule's value, or the reason why its template cannot be filled in.
  Result<std::string> wanted;

  [[nodiscard]] bool template_failed() const { return !wanted.has_value(); }
};

// Says that all additions were given up, because the annotations would be too large with them.
struct Overflow {
  const ServiceRule* rule;  // This is the rule of the first addition.
  std::size_t bytes;        // All annotations together would have had this size.
};

// Returns the value as a message may show it. A rule can read its value from a file. Such a value
// may be secret, so the file's name is shown instead.
[[nodiscard]] std::string redacted_value(const DesiredAnnotation& claim, std::string_view value);

// Sorts the unmet claims of a Service into additions and deviations. The plan borrows `write`,
// which has the Service of the request and the claims on it.
class AnnotationPlan {
 public:
  explicit AnnotationPlan(ServiceWrite& write);

  [[nodiscard]] const std::vector<Addition>& additions() const { return additions_; }
  [[nodiscard]] const std::vector<Deviation>& deviations() const { return deviations_; }
  [[nodiscard]] const std::optional<Overflow>& overflow() const { return overflow_; }
  // Returns null if the claim adds nothing.
  [[nodiscard]] const Addition* addition_of(const DesiredAnnotation& claim) const;
  // Returns the value of the annotation after the patch, or "" if there is none. A missing
  // annotation counts as added even if its rule only warns or audits.
  [[nodiscard]] std::string_view value_after_patch(std::string_view key) const;

  // Sets `decision.patch` to the additions of the enforced rules, and `decision.would_patch` to the
  // additions of the other rules.
  void move_patches_into(Decision& decision) &&;

 private:
  void plan(const DesiredAnnotation& claim);
  void plan_missing(const DesiredAnnotation& claim, std::string wanted);
  // An update drops an annotation. Returns whether to give the Service its `stored` value again.
  [[nodiscard]] bool should_put_back(const DesiredAnnotation& claim, std::string_view stored,
                                     std::string_view wanted) const;
  // Drops a rule's prometheus.io/ additions if the rule cannot fill in prometheus.io/port.
  void drop_scraping_without_port();
  void drop_what_does_not_fit();
  [[nodiscard]] std::size_t bytes_after_patch() const;

  // The webhook lists what it has added in one more annotation, the record. Returns the record's
  // new text, or nullopt if the patch leaves the record alone.
  [[nodiscard]] std::optional<std::string> record_to_write() const;

  ServiceWrite& write_;
  std::vector<Addition> additions_;
  std::vector<Deviation> deviations_;
  std::optional<Overflow> overflow_;
};

}  // namespace tempo_admission::policy
