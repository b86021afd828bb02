// Carries out one write of a plan. Knows nothing of why it is needed, and never tries twice.
#pragma once

#include <string>

#include "provision/admin_api.hpp"
#include "provision/cluster.hpp"
#include "provision/plan.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// Returns what the audit trail should add to the action's detail; usually nothing.
[[nodiscard]] Result<std::string, Problem> carry_out(const Write& write, const Cluster& cluster,
                                                     const AdminApi& admin);

// Returns what to report about a step whose write was accepted, if it is planned again.
[[nodiscard]] Problem not_read_back(const Step& step);

}  // namespace tempo_admission::provision
