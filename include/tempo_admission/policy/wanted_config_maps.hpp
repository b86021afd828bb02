// The review of a ConfigMap may need up to two stored ConfigMaps, which the server fetches first.
//
// The neighbour: tempo.yaml and the overrides file are often in two ConfigMaps, and some checks
// need both files. The review of "tempo-config" then needs "tempo-runtime", and vice versa.
//
// The original: before an upgrade changes anything, a Helm hook can try out the new contents of
// "tempo-config" by creating a copy called "tempo-config-preflight". The copy is checked as an
// update of its original, so the review needs the stored "tempo-config".
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/policy/policy.hpp"

namespace tempo_admission::policy {

// Returns the names of the ConfigMaps to fetch from the request's namespace. The result is empty
// unless the request is for a ConfigMap. The files in that ConfigMap are not parsed.
[[nodiscard]] std::vector<std::string> wanted_config_maps(const Policy& policy,
                                                          const kube::AdmissionRequest& request);

}  // namespace tempo_admission::policy
