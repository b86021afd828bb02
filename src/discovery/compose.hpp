// The services of Compose projects that may run Tempo, as `docker compose config` prints them when
// its own environment is empty.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "discovery/repository.hpp"

namespace tempo_admission::discovery {

// `files` are those with `services`. An override file, or a service that only others extend, gives
// no container of its own.
[[nodiscard]] std::vector<Container> containers_of_compose(std::span<const std::string> files,
                                                           Repository& repository);

}  // namespace tempo_admission::discovery
