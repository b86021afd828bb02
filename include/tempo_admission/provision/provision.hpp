// Reconciles a back end (the gateway or the admin API) and the tokens' Secrets with a declaration
// of tenants that is stored in a ConfigMap.
#pragma once

#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::provision {

// Returns the actions that apply() would take, without writing anything. If `proposal` is set, it
// is used instead of the stored ConfigMap, which need not exist.
[[nodiscard]] Outcome plan(const Settings& settings, const policy::Policy& policy,
                           const Dependencies& dependencies, const Proposal* proposal = nullptr);

// Reads, plans and writes in rounds, until a round can make no more progress. It is safe to kill a
// run at any point, and to start several runs at once.
[[nodiscard]] Outcome apply(const Settings& settings, const policy::Policy& policy,
                            const Dependencies& dependencies);

}  // namespace tempo_admission::provision
