// The containers that may run Tempo, with their flags, mounts and ports, and the Services in front
// of them. Reads one object and knows nothing of other files.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "discovery/object.hpp"

namespace tempo_admission::discovery {

// Anything but an object with pods has none.
[[nodiscard]] std::vector<Container> containers_in(const Object& object);
[[nodiscard]] Service service_of(const Object& object);

// Sets the image and the command line, of which it reads a shell's. Returns false if the container
// cannot be one that reads a tempo.yaml. `name` is the container's own.
[[nodiscard]] bool describe_process(Container& container, std::string_view name, std::string image,
                                    std::vector<std::string> words);

// "registry:5000/grafana/tempo" of "registry:5000/grafana/tempo:2.10.1@sha256:...".
[[nodiscard]] std::string_view image_name(std::string_view image);

}  // namespace tempo_admission::discovery
