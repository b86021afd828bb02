// Connects the tempo-tenants chart with Tempo. That chart renders the tenants' limits into a
// ConfigMap. If a Tempo installation mounts the ConfigMap and its tempo.yaml points to it, the
// ConfigMap becomes the installation's overrides file. Discovery has already found the mounts.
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

// Moves each overrides file that tempo-tenants renders to the Tempo releases that read it. A file
// that no release reads stays with tempo-tenants. `source` holds the values of all releases.
void move_overrides_to_releases_that_mount_them(std::span<RenderedRelease> releases,
                                                const SourceText& source);

}  // namespace tempo_admission::check
