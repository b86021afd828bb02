// Which Tempo mounts the limits that a release of tempo-tenants renders. Knows nothing of what
// tempo.yaml reads.
#pragma once

#include <span>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/text_search.hpp"

namespace tempo_admission::discovery {

// Whether a file with values of the release has one of the words. It is cheaper than merging them.
[[nodiscard]] bool values_files_contain(const Installation& one, helm::Words words,
                                        Documents& documents);

// Those of its containers, or those that its values add.
[[nodiscard]] std::vector<Mount> mounts_of(const Installation& one, Documents& documents);

// A Tempo gets the nearest release that renders a ConfigMap of that name in its namespace. It gets
// none if two are equally near, or if that release has a nearer Tempo, which is another cluster's.
void add_mounted_limits(std::span<Installation> installations, Documents& documents);

}  // namespace tempo_admission::discovery
