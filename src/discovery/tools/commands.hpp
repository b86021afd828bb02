// Finds declarations outside Kubernetes manifests: Terraform's helm_release, `helm` commands in
// scripts and makefiles, and Compose services. Nothing is executed.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "discovery/text/repository.hpp"
#include "tempo_admission/discovery/file_facts.hpp"

namespace tempo_admission::discovery {

[[nodiscard]] std::vector<ReleaseReference> find_releases_in_script(const std::string& file,
                                                                    std::string_view text);

// Returns the helm_release resources in `files`. Variables and local values are resolved from all
// files of the same module.
[[nodiscard]] std::vector<ReleaseReference> find_releases_in_terraform(
    std::span<const std::string> files, Repository& repository);

// Returns the Compose services that may run Tempo, as `docker compose config` would print them with
// an empty environment. `files` are the Compose files. An override file, or a base service that
// others extend, does not yield a separate container.
[[nodiscard]] std::vector<Container> find_compose_containers(std::span<const std::string> files,
                                                             Repository& repository);

}  // namespace tempo_admission::discovery
