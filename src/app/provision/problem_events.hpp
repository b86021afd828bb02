// Kubernetes Events about the problems of a run, for those who never see its log.
#pragma once

#include <vector>

#include "tempo_admission/client/api_server.hpp"
#include "tempo_admission/provision/dependencies.hpp"
#include "tempo_admission/provision/outcome.hpp"

namespace tempo_admission::app {

// Writes a Warning about the declaration's ConfigMap for each of the last twenty problems, which
// are the causes. The first Event that cannot be written is reported, and ends the writing.
void write_problem_events(const std::vector<provision::Problem>& problems,
                          const provision::Settings& settings, client::ApiServer& api);

}  // namespace tempo_admission::app
