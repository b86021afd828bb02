// Decodes the Secret in which Helm stores a release. Knows nothing of policies.
#pragma once

#include <cstdint>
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
  // True for the charts that revoke tokens and repair the webhook, which nothing may hold up. Their
  // objects are not decoded.
  bool must_start = false;
  std::string source = {};  // The namespace and the value of the Secret.
  std::uint64_t decoding_steps = 0;
  // The review adds the stored versions of the ConfigMaps.
  std::map<std::string, policy::FetchedObject, std::less<>> stored = {};
};

// Returns null if the release has an unknown format, or is too large. `earlier` may be null, and is
// returned if it came from the same Secret. The budget is charged the same either way.
[[nodiscard]] std::shared_ptr<HelmRelease> decode_helm_release(
    const kube::AdmissionRequest& request, Effort& budget, std::shared_ptr<HelmRelease> earlier);

// Returns the request with which Helm will write the object, as the user who stores the release.
[[nodiscard]] kube::AdmissionRequest planned_request(const kube::AdmissionRequest& release,
                                                     const kube::Object& object,
                                                     const kube::Object& stored = {});

// Returns whether the request for a release's Secret starts an upgrade, and not an install.
[[nodiscard]] inline bool is_upgrade(const kube::AdmissionRequest& release) {
  return release.object.labels().find("status") == "pending-upgrade";
}

}  // namespace tempo_admission::admission
