// Says how a severity, a suppression or `operations` weakens what a rule would refuse.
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

// The default value weakens nothing.
struct Weakening {
  Mode ceiling = Mode::enforce;  // This is the strictest mode that the refusal can have.
  std::string words = {};        // These words end a row of the policy's summary.

  friend bool operator==(const Weakening&, const Weakening&) = default;
};

// Says where a refusal applies. Empty globs stand for all, and an empty path for any.
struct RefusalScope {
  const ObjectFilter* filter = nullptr;  // This is the filter of the refusal's rule, if any.
  Globs namespaces = {};
  Globs tenants = {};
  std::string path = {};
};

// Returns the combined effect of operations, suppressions and the finding's severity.
[[nodiscard]] Weakening weakening_of(const Refusal& refusal, const RefusalScope& scope,
                                     const Model& model, std::chrono::sys_seconds now);

// Returns the ceiling `off` if the finding is suppressed in the whole scope. Otherwise the words
// name the suppressed parts, if there are any.
[[nodiscard]] Weakening weakening_by_suppressions(const FindingInfo& finding,
                                                  const RefusalScope& scope, const Model& model,
                                                  std::chrono::sys_seconds now);

// Returns words such as ", only on CREATE" if the filter lacks some of the operations, and the
// ceiling `off` if it has none of them.
[[nodiscard]] Weakening weakening_by_operations(const std::vector<kube::Operation>& operations,
                                                const ObjectFilter& filter);

}  // namespace tempo_admission::policy
