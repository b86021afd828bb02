// The containers that run Tempo, in workloads and Compose files, with their flags and mounts. Reads
// one document and knows nothing of other files.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "discovery/helm_names.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/yaml/value.hpp"

namespace tempo_admission::discovery {

// `document` is an object with pods, or a Compose file; anything else has no containers.
[[nodiscard]] std::vector<Container> containers_in(const yaml::Value& document,
                                                   const std::string& file, const Texts& texts);

// "registry:5000/grafana/tempo" of "registry:5000/grafana/tempo:2.10.1@sha256:...".
[[nodiscard]] std::string_view image_name(std::string_view image);
// "2.10.1" of the same; empty if the tag is not a version.
[[nodiscard]] std::string image_version(std::string_view image);

}  // namespace tempo_admission::discovery
