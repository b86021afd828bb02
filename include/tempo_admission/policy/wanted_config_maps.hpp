// This header names the stored ConfigMaps that the review of a ConfigMap can use: the one with
// Tempo's other file and, for a copy, the original. It knows nothing of how they are read.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Returns at most two names in the request's namespace, and none unless the object is a ConfigMap.
// It reads no file.
[[nodiscard]] std::vector<std::string> wanted_config_maps(const Policy& policy,
                                                          const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
