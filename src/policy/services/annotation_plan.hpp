// Plans what the rules would change in the annotations of a Service, and builds the patch. A claim
// is an annotation that a rule gives the Service. The patch also updates the record: the annotation
// tempo-admission.io/added, in which the webhook lists what it has added.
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

// Describes an annotation that the Service lacks, or whose value is replaced because the Service or
// the rule has changed.
struct Addition {
  Claim claim;
  std::string value;
  std::optional<std::string_view> replaced = std::nullopt;
};

// Describes an annotation that will still differ from its rule after the patch.
struct Deviation {
  Claim claim;
  std::optional<std::string_view> value;  // It is nullopt if the annotation stays absent.
  Result<std::string> wanted;             // An error says why the template has no value.

  [[nodiscard]] bool template_failed() const { return !wanted.has_value(); }
};

// Says that all additions were given up, because the annotations would be too large with them.
struct Overflow {
  const ServiceRule* rule;
  std::size_t bytes;
};

// Returns the value as it may be shown. A value from a file is replaced by the file's name.
[[nodiscard]] std::string redacted_value(const Claim& claim, std::string_view value);

// Sorts the claims that a Service does not meet into additions and deviations. It borrows the
// write.
class AnnotationPlan {
 public:
  explicit AnnotationPlan(ServiceWrite& write);

  [[nodiscard]] const std::vector<Addition>& additions() const { return additions_; }
  [[nodiscard]] const std::vector<Deviation>& deviations() const { return deviations_; }
  [[nodiscard]] const std::optional<Overflow>& overflow() const { return overflow_; }
  // Returns null if the claim adds nothing.
  [[nodiscard]] const Addition* addition_of(const Claim& claim) const;
  // Returns the value of the annotation after the patch, or "" if there is none. A missing
  // annotation counts as added even if its rule only warns or audits.
  [[nodiscard]] std::string_view value_after(std::string_view key) const;

  // Sets `decision.patch` to the changes of the enforced rules, and `decision.would_patch` to those
  // of the rules that only warn or audit.
  void move_patches_into(Decision& decision) &&;

 private:
  void plan(const Claim& claim);
  void plan_missing(const Claim& claim, std::string wanted);
  [[nodiscard]] bool should_put_back(const Claim& claim, std::string_view stored,
                                     std::string_view wanted) const;
  void drop_scraping_without_port();
  void drop_what_does_not_fit();
  [[nodiscard]] std::size_t bytes_after_patch() const;
  [[nodiscard]] std::optional<std::string> new_record() const;
  [[nodiscard]] bool may_write_record() const;
  [[nodiscard]] bool writes_recorded_key(const Claim& claim) const;
  [[nodiscard]] bool belongs_in_record(const Claim& claim) const;

  ServiceWrite& write_;
  std::vector<Addition> additions_;
  std::vector<Deviation> deviations_;
  std::optional<Overflow> overflow_;
};

}  // namespace tempo_admission::policy
