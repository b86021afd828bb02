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

// Describes how much of a refusal remains in effect. The default value means no weakening.
struct Weakening {
  // The refusal can have at most this mode.
  Mode ceiling = Mode::enforce;
  // The phrase that explains the weakening at the end of the row, such as ", only on CREATE".
  std::string explanation = {};

  friend bool operator==(const Weakening&, const Weakening&) = default;
};

// Describes where a refusal applies.
struct RefusalScope {
  // The objects and operations that the refusal's rule checks. If this is null, operations are
  // ignored.
  const ObjectFilter* filter = nullptr;
  Globs namespaces = {};  // An empty list means all namespaces.
  Globs tenants = {};     // An empty list means all of Tempo's tenants.
  // The path of a setting of Tempo, such as ingestion.rate_limit_bytes, or "" for any setting.
  std::string path = {};
};

// Compares the operations on which a refusal could happen with those that its rule checks. If the
// rule checks none of them, the ceiling is off. If it checks only some, the explanation lists
// those.
[[nodiscard]] Weakening weakening_by_operations(
    const std::vector<kube::Operation>& refusable_operations, const ObjectFilter& rule_filter);

// Considers the suppressions of `model` that have not expired by `now`. If one hides the finding in
// the whole scope, the ceiling is off. Otherwise the explanation lists any parts of the scope in
// which the finding is hidden.
[[nodiscard]] Weakening weakening_by_suppressions(const FindingInfo& finding,
                                                  const RefusalScope& scope, const Model& model,
                                                  std::chrono::sys_seconds now);

// Returns the combined weakening by operations, suppressions and severity.
[[nodiscard]] Weakening weakening_of(const Refusal& refusal, const RefusalScope& scope,
                                     const Model& model, std::chrono::sys_seconds now);

}  // namespace tempo_admission::policy
