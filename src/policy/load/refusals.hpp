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

// Descriptions in the policy's summary list at most this many names, such as tenants or namespaces.
inline constexpr std::size_t max_listed_names = 3;

// A Refusal is one kind of write that a rule refuses when the rule is enforced.
struct Refusal {
  const FindingInfo* finding;  // The reported problem, such as tenants/above-maximum.
  // Describes the refused write, such as "above 50MB" or "a Service without example.com/owner".
  std::string what;
  // The operations, such as UPDATE, on which the write can be refused, provided that the rule's
  // `operations` setting includes them. Empty if the write is refused regardless of that setting.
  std::vector<kube::Operation> operations;
  // Whether this refusal follows from the previous one in its list. For example, refusing values
  // "above 50MB" implies refusing the value that Tempo reads as unlimited.
  bool is_implied = false;
};

// Describes to which tenants a limit applies and until when, such as ", for shop, until
// 2027-01-31". Returns "" for an ordinary limit on all tenants.
[[nodiscard]] std::string describe_scope_and_expiry(const Limit& limit);

// Lists the kinds of writes that the limit refuses: one for each constraint, such as `min` or
// `max`.
[[nodiscard]] std::vector<Refusal> refusals_of(const Limit& limit);
// Lists the kinds of Services that the rule refuses, for a missing or a different annotation.
[[nodiscard]] std::vector<Refusal> refusals_of(const ServiceRule& rule);
// Lists the kinds of writes that the rule refuses because of the names or the number of tenants.
[[nodiscard]] std::vector<Refusal> refusals_of_names(const TextRule& rule);
// Lists the kinds of writes that the rule refuses because of who changes or removes tenants, or
// how.
[[nodiscard]] std::vector<Refusal> refusals_of_tenant_changes(const TextRule& rule);

// Returns a summary such as "ingestion.rate_limit_bytes max 50MB".
[[nodiscard]] std::string summarize_limit(const Limit& limit);

}  // namespace tempo_admission::policy
