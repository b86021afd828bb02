// These functions merge the findings of several rules into one decision. They never change whether
// a finding refuses or warns.
#pragma once

#include "tempo_admission/policy/decision.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Moves what one rule has found to the decision.
void append_part(Decision& part, Decision& decision);

// Redacts and orders the findings, drops repeats, and sums up whether the request is allowed.
void conclude(const Policy& policy, Decision& decision);

}  // namespace tempo_admission::policy
