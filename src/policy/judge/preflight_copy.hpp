// Checks the creation of a preflight copy as the write of its original. files/copies.hpp explains
// these copies. An update of a copy is an ordinary write.
#pragma once

#include "policy/judge/files/readings.hpp"
#include "policy/judge/review.hpp"
#include "tempo_admission/policy/decision.hpp"

namespace tempo_admission::policy {

[[nodiscard]] bool creates_preflight_copy(const Review& review);
[[nodiscard]] bool deletes_preflight_copy(const Review& review);

// The request must create a copy. The result quotes nothing of the original.
[[nodiscard]] ReviewResult check_preflight_copy(const Review& review, TextEffort& effort);

}  // namespace tempo_admission::policy
