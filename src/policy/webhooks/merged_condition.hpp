// All of the policy's rules for one resource, such as Services, share one mutating webhook. The
// "merged condition" is that webhook's match condition in CEL. The API server sends an object to
// the webhook only if the condition is true.
//
// The API server compiles the condition while a write waits, so the condition is kept short. It may
// therefore send more objects than the rules select. The extra objects are never blocked, because
// the webhook has `failurePolicy: Ignore`.
#pragma once

#include <string_view>
#include <vector>

#include "policy/webhooks/rule_needs.hpp"
#include "tempo_admission/policy/webhooks.hpp"

namespace tempo_admission::policy {

// The condition has this name in the webhook's `matchConditions`.
inline constexpr const char* merged_condition_name = "is-selected";

// Returns a condition that is true for every object that any of the rules selects. Each RuleNeeds
// describes the objects of one rule. There must be at least one rule, and all rules must be about
// the same resource.
[[nodiscard]] MatchCondition merged_condition(const std::vector<RuleNeeds>& rules);

// Returns whether `registered_expression`, the mutating webhook's match condition in the cluster,
// is true for every object that the rule selects. It may not be if a user has edited the policy
// without updating the webhook configuration.
//
// The rule must be for Services. Other rules need no such test, because a validating webhook is
// enough to enforce them.
[[nodiscard]] bool merged_condition_sends(std::string_view registered_expression,
                                          const RuleNeeds& rule);

}  // namespace tempo_admission::policy
