// The webhook refuses an update after which the probes of ready pods must fail. `check --base`
// agrees, and assumes that the pods of the base are ready.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// By the place of each installation in which a newly failing probe is an error, that error's mode.
using GuardedProbes = std::map<std::string, policy::Mode>;

[[nodiscard]] GuardedProbes guarded_probes(const policy::Policy& policy,
                                           const CheckOptions& options,
                                           const std::vector<InstallationPair>& pairs);

}  // namespace tempo_admission::check
