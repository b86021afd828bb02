// A chart or tempo-operator puts a checksum of tempo.yaml into an annotation of the pods, so that a
// new file restarts them. These functions read that checksum, and compute it for a ConfigMap.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// Borrows from the request. All members are empty if the new pods have no such annotation.
struct ChecksumChange {
  std::string_view annotation;
  std::string_view before;  // It is empty for a new workload.
  std::string_view after;
};

[[nodiscard]] ChecksumChange checksum_change_in(const kube::AdmissionRequest& request);

// Returns the values that `annotation` may have for this ConfigMap. There are several, because the
// API server does not keep the layout of the text that was hashed. A workload that has one of them
// proves that its annotation covers this ConfigMap.
[[nodiscard]] std::vector<std::string> checksums_of(const kube::Object& config_map,
                                                    std::string_view annotation);

}  // namespace tempo_admission::admission
