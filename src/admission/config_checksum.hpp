// A chart or tempo-operator puts a checksum of tempo.yaml into an annotation of the pods, so that a
// new file restarts them. These functions read that checksum, and compute it for a ConfigMap.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

// Holds the checksum of a workload's pods before and after a write. The views point into the
// request. All are empty if the new pods have no checksum.
struct ChecksumChange {
  std::string_view annotation;  // This is the name of the annotation with the checksum.
  std::string_view before;      // This is empty if the write creates the workload.
  std::string_view after;
};

[[nodiscard]] ChecksumChange read_checksum_change(const kube::AdmissionRequest& request);

// Returns the checksums that pods may have in `annotation` if they were made for this ConfigMap.
// There are several candidates: a chart hashes the YAML text of the ConfigMap, and the API server
// does not keep the layout of that text.
[[nodiscard]] std::vector<std::string> compute_possible_checksums(const kube::Object& config_map,
                                                                  std::string_view annotation);

}  // namespace tempo_admission::admission
