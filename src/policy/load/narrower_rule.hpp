// Compares two rules for Services by the requests that they select.
#pragma once

#include "policy/model/service_rule.hpp"

namespace tempo_admission::policy {

// Returns whether `wide` selects everything that `narrow` selects, and more. Returns false if that
// cannot be proved.
[[nodiscard]] bool is_strictly_narrower(const ServiceRule& narrow, const ServiceRule& wide);

}  // namespace tempo_admission::policy
