// Several rules of the policy may check the same object, but the request gets only one answer.
// These functions merge the rules' findings into one Decision. They never change whether a finding
// refuses or warns.
#pragma once

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Moves the findings of `part` into `decision`. `part` is the result of a single rule, and
// `decision` collects the results of all rules.
void append_part(Decision& part, Decision& decision);

// Finishes the decision after the last rule has run. It removes credentials from the findings,
// sorts the findings by rule, drops duplicates, and sets whether the request is allowed.
void conclude(const Policy& policy, Decision& decision);

}  // namespace tempo_admission::policy
