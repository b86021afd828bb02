// Finds the addresses of clients, and the kustomize builds that deploy them together with Tempo.
#pragma once

#include <span>
#include "discovery/installations/draft.hpp"
#include "discovery/installations/scopes.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/neighbours.hpp"

namespace tempo_admission::discovery {

// Fills in `mentions` and `builds`. The addresses in a file whose content an overlay replaces are
// left out, unless another build deploys the file as it is. The drafts must be finalized.
void collect_client_addresses(std::span<const InstallationDraft> drafts,
                              const DeploymentScopes& scopes, Repository& repository,
                              ExternalReferences& references);

}  // namespace tempo_admission::discovery
