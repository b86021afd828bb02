// The review of one write of a ConfigMap or a Secret.
#pragma once

#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

// Checks the request as it is, even if it creates a preflight copy. All work is charged to
// `effort`.
[[nodiscard]] ReviewResult check_write(Review review, TextEffort& effort);

}  // namespace tempo_admission::policy
