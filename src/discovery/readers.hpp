// Follows the containers that run Tempo to the files that they read, and to their Services. Reads
// no settings but the path of the overrides file.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "discovery/found.hpp"

namespace tempo_admission::discovery {

// Containers of one version that share a tempo.yaml are one installation. So is a ConfigMap with
// Tempo's label and files that no container reads. Adds the files that they read to `used`.
[[nodiscard]] std::vector<Found> containers_with_files(const Scopes& scopes, Repository& repository,
                                                       std::set<std::string>& used);

}  // namespace tempo_admission::discovery
