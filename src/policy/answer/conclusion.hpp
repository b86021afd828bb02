// Several rules of the policy may check the same object, but the request gets only one answer.
// These functions merge the rules' findings into one Decision. They never change whether a finding
// refuses or warns.
#pragma once

#include "policy/verdict/rule_result.hpp"
#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Adds the result of one rule to those of the earlier rules, except for its verdict on the files.
void append_rule_result(RuleResult of_rule, ReviewResult& merged);

// Removes credentials from the findings, sorts the findings by rule, drops duplicates, and decides
// whether the request is allowed.
[[nodiscard]] Decision conclude(const Policy& policy, ReviewResult result);

}  // namespace tempo_admission::policy
