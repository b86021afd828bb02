// The facts of a ConfigMap that comes from the API server and not from a file.
#pragma once

#include <string>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::discovery {

// What a survey needs to follow mounts into a ConfigMap that is decoded already. It stands at
// `place`.
[[nodiscard]] FileFacts facts_of_config_map(const Place& place, const std::string& name,
                                            const kube::Object& config_map);

}  // namespace tempo_admission::discovery
