// Recognizes updates of an object's owners and finalizers, which decide when Kubernetes deletes it.
#pragma once

#include "tempo_admission/kube/admission_review.hpp"

namespace tempo_admission::kube {

// True if an update gives the object an owner that the stored one did not have.
[[nodiscard]] bool adds_owner_reference(const AdmissionRequest& request);

// Returns whether an update changes finalizers or owner references and nothing else, and adds no
// owner. Kubernetes needs such updates in order to finish a deletion. Returns false for an update
// that changes nothing at all.
[[nodiscard]] bool only_serves_deletion(const AdmissionRequest& request);

}  // namespace tempo_admission::kube
