// Finds the Services that users define in addition to those that a Tempo release renders.
#pragma once

#include <span>

#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"

namespace tempo_admission::discovery {

// Assigns each Service to the nearest release in its namespace. Does not check that the Service
// selects the release's pods, because that depends on the values.
void add_user_written_services(std::span<InstallationDraft> releases,
                               const DeploymentScopes& scopes);

}  // namespace tempo_admission::discovery
