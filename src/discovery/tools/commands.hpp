// What is declared outside of manifests: Terraform's helm_release, `helm` in scripts and makefiles,
// and the services of Compose. Runs nothing.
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

// Variables and local values come from the other files of the module.
[[nodiscard]] std::vector<ReleaseReference> find_releases_in_terraform(
    std::span<const std::string> files, Repository& repository);

// The services that may run Tempo, as `docker compose config` prints them without an environment.
// `files` are those with `services`. An override file, or a service that only others extend, gives
// no container of its own.
[[nodiscard]] std::vector<Container> find_compose_containers(std::span<const std::string> files,
                                                             Repository& repository);

}  // namespace tempo_admission::discovery
