// Describes in words what each rule and limit of a policy refuses, and with which finding. Knows
// nothing of modes or namespaces.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "policy/model/service_rule.hpp"
#include "policy/model/text_rule.hpp"
#include "tempo_admission/catalog/findings.hpp"
#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::policy {

// A description shows at most this many names of a list.
inline constexpr std::size_t shown_names = 3;

struct Refusal {
  const FindingInfo* finding;
  // This says what is refused, such as "above 50MB" or "a Service without example.com/owner".
  std::string what;
  // These operations can cause the refusal, provided that the rule checks them. An empty list means
  // that the refusal applies whichever operations the rule checks.
  std::vector<kube::Operation> operations;
  // An implied refusal is a special case of the one before it in the list, as "without a limit" is
  // of "above 50MB". It needs to be shown only if the policy treats the two differently.
  bool is_implied = false;
};

// Returns a text such as ", for shop, until 2027-01-31", or "" for a plain limit on all tenants.
[[nodiscard]] std::string scope_of(const Limit& limit);

[[nodiscard]] std::vector<Refusal> refusals_of(const Limit& limit);
// Returns the refusals of `exact` and `required`.
[[nodiscard]] std::vector<Refusal> refusals_of(const ServiceRule& rule);
// Returns the refusals of `tenantIds` and `maxTenants`.
[[nodiscard]] std::vector<Refusal> refusals_of_names(const TextRule& rule);
// Returns the refusals of `allowedChangers`, `changes` and `deleteProtection`.
[[nodiscard]] std::vector<Refusal> refusals_of_changes(const TextRule& rule);

}  // namespace tempo_admission::policy
