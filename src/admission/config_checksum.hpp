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
  std::string_view annotation;  // The name of the annotation that holds the checksum.
  std::string_view before;      // Empty if the write creates the workload.
  std::string_view after;
};

[[nodiscard]] ChecksumChange read_checksum_change(const kube::AdmissionRequest& request);

// Returns every value that the pods' checksum `annotation` could have if it was computed from this
// ConfigMap. There are several candidates, because a chart hashes the ConfigMap's YAML text, and
// the API server does not keep the layout of that text.
[[nodiscard]] std::vector<std::string> compute_possible_checksums(const kube::Object& config_map,
                                                                  std::string_view annotation);

}  // namespace tempo_admission::admission
