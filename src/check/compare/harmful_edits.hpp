// Determines whether automatic fixes could lose traces.
#pragma once

#include <vector>
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/resolved_installation.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// `before` and `after` are the installation parts of the same files before and after the edits.
[[nodiscard]] bool edits_may_lose_traces(const policy::Policy& policy, const CheckOptions& options,
                                         std::vector<ResolvedInstallation> before,
                                         std::vector<ResolvedInstallation> after);

}  // namespace tempo_admission::check
