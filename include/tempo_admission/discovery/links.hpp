// Leads addresses to the installations that they name. Knows nothing of how links are judged.
#pragma once

#include <span>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/neighbours.hpp"
#include "tempo_admission/helm/rendering.hpp"

namespace tempo_admission::discovery {

// A release after its chart has been applied to its values.
struct RenderedRelease {
  const Installation& installation;
  const helm::ReleaseValues& values;
  std::span<const Gap> values_gaps;
  const helm::TenantFiles& made;
};

// Completes the exposed Services of a release with the Services and the tempo.yaml that its chart
// makes. `documents` are those that the values borrow from.
[[nodiscard]] ExposedServices find_release_services(const RenderedRelease& release,
                                                    Documents& documents);

// The addresses that lead to these installations, and the rings that may meet.
[[nodiscard]] std::vector<Link> resolve_links(std::span<const ExposedServices> exposed_services,
                                              const ExternalReferences& external_references);

}  // namespace tempo_admission::discovery
