// Finds files that nothing seems to deploy, such as an old copy of the overrides beside the one in
// use.
#pragma once

#include <set>
#include <span>
#include <string>

#include "discovery/installations/scopes.hpp"
#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Returns the files that their directory's deployment leaves out. These are:
// - manifests and standalone files that no kustomization uses, in a directory that has a
//   kustomization or a file that one uses;
// - standalone files in a directory from which a container reads another of Tempo's files.
// A standalone file is a tempo.yaml, an overrides file or a values file to which no container or
// release refers. Someone may still deploy any of these files by hand.
[[nodiscard]] std::set<std::string> find_undeployed_files(
    std::span<const Installation> installations, const DeploymentScopes& scopes,
    const Repository& repository);

}  // namespace tempo_admission::discovery
