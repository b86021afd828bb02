// A release of the tempo-tenants chart renders the tenants' limits into a ConfigMap. This file
// finds the Tempo installation that mounts it, without checking that tempo.yaml refers to the
// mounted file.
#pragma once

#include <span>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/text_search.hpp"

namespace tempo_admission::discovery {

// Returns whether one of the release's values files contains one of `words`. This is cheaper than
// merging the values.
[[nodiscard]] bool values_files_contain(const Installation& installation, helm::Words words,
                                        Documents& documents);

// Returns the mounts of the installation's containers, and the `extraVolumeMounts` in its values.
[[nodiscard]] std::vector<Mount> mounts_of(const Installation& installation, Documents& documents);

// Fills in `mounted_limits` for each installation that mounts the ConfigMap of a tempo-tenants
// release in the same namespace. If several releases render a ConfigMap of that name, the one whose
// file is closest wins, and a tie links none. A release whose file is closer to another Tempo that
// mounts the ConfigMap is not linked either, because it probably belongs to another cluster.
void link_tenant_limits_to_installations(std::span<Installation> installations,
                                         Documents& documents);

}  // namespace tempo_admission::discovery
