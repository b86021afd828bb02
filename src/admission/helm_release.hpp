// Decodes the Secret in which Helm stores a release. Knows nothing of policies.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "tempo_admission/base/effort.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/json_value.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/fetched_object.hpp"

namespace tempo_admission::admission {

// The objects that Helm will write in the namespace of the release's Secret, in the order of the
// manifest. Those for other namespaces are left out, because the user may have no rights there.
struct HelmRelease {
  kube::JsonReader reader;  // This owns the objects.
  std::vector<kube::Object> config_maps = {};
  std::vector<kube::Object> secrets = {};
  std::vector<kube::Object> workloads = {};
  // The review adds the stored versions of the ConfigMaps.
  std::map<std::string, policy::FetchedObject, std::less<>> stored = {};
};

// Returns null if the release has an unknown format, is too large, or must never be refused.
[[nodiscard]] std::unique_ptr<HelmRelease> decode_helm_release(
    const kube::AdmissionRequest& request, Effort& budget);

}  // namespace tempo_admission::admission
