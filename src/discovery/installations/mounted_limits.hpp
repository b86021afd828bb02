// Determines which Tempo installation mounts the limits that a tempo-tenants release renders. Does
// not check whether tempo.yaml refers to the mounted file.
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

// Links each installation that mounts a limits ConfigMap to the nearest release that renders the
// ConfigMap in the same namespace. Adds no link if two releases are equally near, or if the release
// has a nearer Tempo, which suggests that it belongs to another cluster.
void add_mounted_limits(std::span<Installation> installations, Documents& documents);

}  // namespace tempo_admission::discovery
