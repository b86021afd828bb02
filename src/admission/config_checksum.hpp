// The annotation by which a chart or tempo-operator makes pods roll for a new tempo.yaml, and its
// value for a stored ConfigMap.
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
  std::string_view old;  // empty for a new workload
  std::string_view now;
};

[[nodiscard]] ChecksumChange checksum_change_in(const kube::AdmissionRequest& request);

// The API server keeps no layout, so there are several candidates. A workload that has one of them
// proves that its annotation covers this ConfigMap.
[[nodiscard]] std::vector<std::string> checksums_of(const kube::Object& config_map,
                                                    std::string_view annotation);

}  // namespace tempo_admission::admission
