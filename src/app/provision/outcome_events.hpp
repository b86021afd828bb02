// Reports problems and expiring tokens as Kubernetes Events, for users who do not read a run's log.
#pragma once

#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::app {

// Writes Warning Events on the ConfigMap that declares the tenants. Replaced passwords, tokens that
// expire soon and expired tokens each get one Event. So does each of the last 20 problems (root
// causes are listed last). If an Event cannot be written, this logs the error and stops.
void write_outcome_events(const provision::Outcome& outcome, const provision::Settings& settings,
                          client::ApiServer& api);

}  // namespace tempo_admission::app
