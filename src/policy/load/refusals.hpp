// What each rule and limit refuses, in words, and by which findings. Knows nothing of modes or
// namespaces.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {

inline constexpr std::size_t shown_names = 3;

struct Refusal {
  const FindingInfo* finding;
  std::string what;                         // "above 50MB", "a Service without example.com/owner"
  std::vector<kube::Operation> operations;  // in which it applies, if the rule lists them
  // A special case of the one before it, which needs words only if the policy treats it otherwise.
  bool is_implied = false;
};

// ", for shop, until 2027-01-31"; empty for a plain limit on all tenants.
[[nodiscard]] std::string scope_of(const Limit& limit);

[[nodiscard]] std::vector<Refusal> refusals_of(const Limit& limit);
// For `exact` and `required`.
[[nodiscard]] std::vector<Refusal> refusals_of(const ServiceRule& rule);
// For `tenantIds` and `maxTenants`.
[[nodiscard]] std::vector<Refusal> refusals_of_names(const TextRule& rule);
// For `allowedChangers`, `changes` and `deleteProtection`.
[[nodiscard]] std::vector<Refusal> refusals_of_changes(const TextRule& rule);

}  // namespace tempo_admission::policy
