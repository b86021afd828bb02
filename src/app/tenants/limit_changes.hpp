// Prints how a change affects tenants: first any loss of traces, then each limit that differs.
#pragma once

#include "app/command.hpp"
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::app {

// Returns the exit code.
[[nodiscard]] int print_limit_changes(const policy::Policy& policy, const check::State& before,
                                      const check::State& after, const TenantsCommand& command);

}  // namespace tempo_admission::app
