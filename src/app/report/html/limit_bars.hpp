// Draws each tenant's limits as bars beside the policy's caps.
#pragma once

#include <vector>

#include "app/report/html/markup.hpp"
#include "tempo_admission/check/bounded_limits.hpp"
#include "tempo_admission/check/result.hpp"

namespace tempo_admission::app {

// Tenants that are outside a bound, or have an error in the report, come first, and so do their
// Tempos. The result is empty without tables.
[[nodiscard]] Html limits_as_bars(std::vector<check::BoundedTable> tables,
                                  const check::CheckReport& report);

}  // namespace tempo_admission::app
