// Determines whether automatic fixes could lose traces.
#pragma once

#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// Returns true if applying automatic fixes could make Tempo lose traces. `before` and `after` are
// the installations that the same files describe before and after the fixes.
[[nodiscard]] bool edits_may_lose_traces(const policy::Policy& policy, const CheckOptions& options,
                                         std::vector<ResolvedInstallation> before,
                                         std::vector<ResolvedInstallation> after);

}  // namespace tempo_admission::check
