// The webhook refuses an update that makes the probes of ready pods fail. `check --base` applies
// the same rule, and assumes that the pods of the base are ready.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::check {

// The installations in which a newly failing probe is an error. The key is an installation's
// location, and the value is the mode in which the error is reported.
using GuardedProbes = std::map<std::string, policy::Mode>;

[[nodiscard]] GuardedProbes guarded_probes(const policy::Policy& policy,
                                           const CheckOptions& options,
                                           const std::vector<InstallationPair>& pairs);

}  // namespace tempo_admission::check
