// Brings a back end and the token Secrets to what a stored declaration asks for. Knows nothing of
// flags, sockets or output formats.
#pragma once

#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// Only reads. A proposal takes the place of the stored ConfigMap, which need not exist.
[[nodiscard]] Outcome plan(const Settings& settings, const policy::Policy& policy,
                           const Dependencies& dependencies, const Proposal* proposal = nullptr);

// Reads, plans and writes in rounds, until a round finds nothing that it can do. A run may be
// killed at any point, and several may run at once.
[[nodiscard]] Outcome apply(const Settings& settings, const policy::Policy& policy,
                            const Dependencies& dependencies);

}  // namespace tempo_admission::provision
