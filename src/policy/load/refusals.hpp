// Describes the kinds of writes that a policy would refuse. The descriptions appear in the policy's
// summary and in the list of cases that its tests must cover. They play no part in deciding
// requests.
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
inline constexpr std::size_t max_listed_names = 3;

// A Refusal is one kind of write that a rule refuses when the rule is enforced.
struct Refusal {
  const FindingInfo* finding;  // The reported problem, such as tenants/above-maximum.
  // Describes the refused write, such as "above 50MB" or "a Service without example.com/owner".
  std::string what;
  // The refusal can happen on these operations, such as UPDATE, if the rule's setting `operations`
  // includes them. The list is empty if that setting does not affect the refusal.
  std::vector<kube::Operation> operations;
  // Whether this refusal follows from the previous refusal in its list. For example, a limit that
  // refuses values "above 50MB" also refuses the value for "no limit".
  bool is_implied = false;
};

// Describes to which tenants a limit applies and until when, such as ", for shop, until
// 2027-01-31". Returns "" for an ordinary limit on all tenants.
[[nodiscard]] std::string describe_scope_and_expiry(const Limit& limit);

// Returns a refusal for each constraint of the limit, such as its min, its max or its pattern.
[[nodiscard]] std::vector<Refusal> refusals_of(const Limit& limit);
// Returns the refusals of a Service whose annotations are missing or differ from the rule's.
[[nodiscard]] std::vector<Refusal> refusals_of(const ServiceRule& rule);
// A TextRule checks a file in ConfigMaps, such as the file of Tempo's tenants. Returns the rule's
// refusals that concern the names and the number of tenants.
[[nodiscard]] std::vector<Refusal> refusals_of_names(const TextRule& rule);
// Returns the rule's refusals that concern who may change or remove tenants, and how.
[[nodiscard]] std::vector<Refusal> refusals_of_changes(const TextRule& rule);

// Returns a summary such as "ingestion.rate_limit_bytes max 50MB".
[[nodiscard]] std::string summarize_limit(const Limit& limit);

}  // namespace tempo_admission::policy
