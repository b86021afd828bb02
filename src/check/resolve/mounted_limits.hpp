// A release of tempo-tenants renders tenant limits into a ConfigMap. This makes those limits the
// overrides file of each Tempo installation whose tempo.yaml points to them. Discovery has already
// worked out the mounts.
#pragma once

#include <span>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/helm/rendering.hpp"

namespace tempo_admission::check {

// A Helm release, and the files that its chart generates from its values.
struct RenderedRelease {
  InputGroup group;  // has exactly one installation, and no inputs yet
  helm::TenantFiles* generated = nullptr;
};

// Limits that no installation reads stay with the release that renders them. `source` holds the
// values of all releases.
void move_limits_to_mounting_releases(std::span<RenderedRelease> releases,
                                      const SourceText& source);

}  // namespace tempo_admission::check
