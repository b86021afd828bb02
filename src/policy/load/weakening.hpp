// How a severity, a suppression or `operations` changes what a rule would refuse.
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

struct Weakening {
  Mode ceiling = Mode::enforce;
  std::string words = {};  // that end a row of the summary

  friend bool operator==(const Weakening&, const Weakening&) = default;
};

// Where a refusal applies. Empty globs stand for all, and an empty path for any.
struct RefusalScope {
  const ObjectFilter* filter = nullptr;  // of its rule; null if it has none
  Globs namespaces = {};
  Globs tenants = {};
  std::string path = {};
};

[[nodiscard]] Weakening weakening_of(const Refusal& refusal, const RefusalScope& scope,
                                     const Model& model, std::chrono::sys_seconds now);

[[nodiscard]] Weakening by_suppressions(const FindingInfo& finding, const RefusalScope& scope,
                                        const Model& model, std::chrono::sys_seconds now);

// ", only on CREATE" if the filter lacks some of the operations; off if it has none of them.
[[nodiscard]] Weakening by_operations(const std::vector<kube::Operation>& operations,
                                      const ObjectFilter& filter);

}  // namespace tempo_admission::policy
