// Compares two rules by the writes of Services that they select.
#pragma once

#include "policy/model/service_rule.hpp"

namespace tempo_admission::policy {

// Returns whether `wide` selects all that `narrow` does, and more. In doubt, the answer is false.
[[nodiscard]] bool is_strictly_narrower(const ServiceRule& narrow, const ServiceRule& wide);

}  // namespace tempo_admission::policy
