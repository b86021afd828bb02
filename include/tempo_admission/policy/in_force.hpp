// The lists that a changed policy replaces as a whole, in words for a log.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

struct InForce {
  std::set<std::string> charts;     // of recognize.charts, if a rule selects Tempo by its label
  std::vector<std::string> limits;  // "overrides: ingestion.rate_limit_bytes max 50000000"
};

// Rules that are off contribute nothing.
[[nodiscard]] InForce in_force(const Policy& policy);

}  // namespace tempo_admission::policy
