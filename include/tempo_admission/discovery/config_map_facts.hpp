// Builds the `FileFacts` of a ConfigMap that comes from the API server instead of a file.
#pragma once

#include <string>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::discovery {

// Returns the facts that survey() needs to follow volume mounts into an already decoded ConfigMap.
// `place` is used as the location of the ConfigMap and of all its keys.
[[nodiscard]] FileFacts facts_of_config_map(const Place& place, const std::string& name,
                                            const kube::Object& config_map);

}  // namespace tempo_admission::discovery
