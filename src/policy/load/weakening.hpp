// The command `policy validate` prints a summary of what a policy refuses. Each row describes a
// Refusal: one kind of write that a rule would refuse, such as a rate "above 50MB". A Refusal has
// the finding that would be reported, such as tenants/above-maximum.
//
// Three settings of the same policy can weaken a refusal, and the summary must then say so:
//
//   - The rule's `operations` can leave out CREATE, UPDATE or DELETE.
//   - A suppression can hide the finding.
//   - `severity` can lower the finding from an error to a warning.
//
// The functions here only describe a policy. They decide no request.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "policy/load/refusals.hpp"
#include "policy/model/model.hpp"
#include "policy/model/object_filter.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Describes how the policy's own settings, such as a suppression, keep a rule from refusing a
// write. The default value means that the rule refuses the write as usual.
struct Weakening {
  // The strictest mode that remains. For example, it is `off` if the finding is fully suppressed.
  Mode ceiling = Mode::enforce;
  // A suffix for the refusal's line in the policy summary, such as ", only on CREATE".
  std::string explanation = {};

  friend bool operator==(const Weakening&, const Weakening&) = default;
};

// The objects, tenants and setting for which a rule would refuse a write.
struct RefusalScope {
  // The objects and operations that the refusal's rule checks. If this is null, operations are
  // ignored.
  const ObjectFilter* filter = nullptr;
  Globs namespaces = {};  // An empty list means all namespaces.
  Globs tenants = {};     // An empty list means all of Tempo's tenants.
  // The path of a setting of Tempo, such as ingestion.rate_limit_bytes, or "" for any setting.
  std::string path = {};
};

// Returns how a rule is weakened if its `operations` leave out some of the `refusable_operations`.
// If all are left out, the resulting mode is `off`. If only some are, the explanation lists those
// that remain, as in ", only on CREATE".
[[nodiscard]] Weakening compute_weakening_by_skipped_operations(
    const std::vector<kube::Operation>& refusable_operations, const ObjectFilter& rule_filter);

// Returns how the policy's unexpired suppressions weaken a rule that reports `finding`. If one
// suppression covers the whole scope, the resulting mode is `off`. Otherwise the explanation lists
// where the finding is suppressed.
[[nodiscard]] Weakening compute_weakening_by_suppressions(const FindingInfo& finding,
                                                          const RefusalScope& scope,
                                                          const Model& model,
                                                          std::chrono::sys_seconds now);

// Returns how the rule's `operations`, the suppressions and `severity` together weaken a refusal.
[[nodiscard]] Weakening find_settings_that_weaken_refusal(const Refusal& refusal,
                                                          const RefusalScope& scope,
                                                          const Model& model,
                                                          std::chrono::sys_seconds now);

}  // namespace tempo_admission::policy
