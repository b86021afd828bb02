// Makes the limits that a release of tempo-tenants renders the overrides file of each Tempo whose
// tempo.yaml names them. Derives no mount: the installations say who mounts what.
#pragma once

#include <span>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/helm/rendering.hpp"

namespace tempo_admission::check {

// A release whose chart has been applied.
struct RenderedRelease {
  InputGroup group;  // with its one installation, and no inputs yet
  helm::TenantFiles* made = nullptr;
};

// Limits that no Tempo reads stay with their own release. `source` has the values of all.
void move_limits_to_mounting_releases(std::span<RenderedRelease> releases,
                                      const SourceText& source);

}  // namespace tempo_admission::check
