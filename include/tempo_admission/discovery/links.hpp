// Resolves network addresses, such as a data source's URL, to the Tempo installations that they
// point to. Reporting wrong addresses is left to the caller.
#pragma once

#include <span>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/helm/rendering.hpp"

namespace tempo_admission::discovery {

// A Helm release with its merged values, and the files that its chart generates from them.
struct RenderedRelease {
  const Installation& installation;
  const helm::ReleaseValues& values;
  std::span<const Gap> values_gaps;
  const helm::TenantFiles& rendered_files;
};

// Returns the release's exposed Services, completed from the Services and the tempo.yaml that its
// chart renders. `documents` must be the cache that owns the release's values.
[[nodiscard]] ExposedServices find_release_services(const RenderedRelease& release,
                                                    Documents& documents);

// Returns a link for each address that points to one of the installations, and for each memberlist
// ring that may merge with another ring.
[[nodiscard]] std::vector<Link> resolve_links(std::span<const ExposedServices> exposed_services,
                                              const ExternalReferences& external_references);

}  // namespace tempo_admission::discovery
