// This header names the stored ConfigMaps that the review of a ConfigMap can use. Tempo has two
// files, tempo.yaml and the overrides, so one is the ConfigMap with the other file. If the reviewed
// ConfigMap is a copy of a stored one, that original is wanted too.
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
