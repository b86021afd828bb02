// Kubernetes Events about problems and about tokens, for those who never see a run's log.
#pragma once

#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::app {

// Writes Warnings about the declaration's ConfigMap: one for the passwords that were replaced, one
// for the tokens that expire soon, one for those that have expired, and one for each of the last
// twenty problems, which are the causes. The first Event that cannot be written is reported, and
// ends the writing.
void write_outcome_events(const provision::Outcome& outcome, const provision::Settings& settings,
                          client::ApiServer& api);

}  // namespace tempo_admission::app
