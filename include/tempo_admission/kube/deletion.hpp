// The updates that decide when Kubernetes deletes an object: those of its owners and finalizers.
#pragma once

#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::kube {

// True if an update gives the object an owner that the stored one did not have.
[[nodiscard]] bool gains_owner(const AdmissionRequest& request);

// True if an update changes the finalizers or the owners, gains no owner, and changes nothing else.
// A deletion waits for such updates. An update that changes nothing at all is not one of them.
[[nodiscard]] bool only_serves_deletion(const AdmissionRequest& request);

}  // namespace tempo_admission::kube
