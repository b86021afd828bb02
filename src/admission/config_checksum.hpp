// The annotation by which a chart or tempo-operator makes pods roll for a new tempo.yaml, and its
// value for a stored ConfigMap.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// The annotation's name on this pod template; empty if it has none.
[[nodiscard]] std::string_view checksum_annotation_of(const kube::Object& pod);

// The API server keeps no layout, so there are several candidates. A workload that has one of them
// proves that its annotation covers this ConfigMap.
[[nodiscard]] std::vector<std::string> checksums_of(const kube::Object& config_map,
                                                    std::string_view annotation);

}  // namespace tempo_admission::admission
