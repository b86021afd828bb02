// Before version 3, the chart tempo-distributed could install MinIO. An upgrade to version 3
// deletes MinIO's claim with all traces. The webhook never sees that deletion, so it looks for
// MinIO's ConfigMap when tempo.yaml is updated.
#pragma once

#include <string>

#include "policy/judge/review.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/tempo/setting.hpp"

namespace tempo_admission::policy {

// Returns the name of the ConfigMap and the Service of the MinIO that this update may drop, or "".
// The stored object may be absent if it has not been fetched yet.
[[nodiscard]] std::string name_of_dropped_minio(const kube::AdmissionRequest& request);

// Returns whether the update drops the MinIO to which the stored `endpoint` may lead.
[[nodiscard]] bool drops_bundled_minio(const Review& review, const tempo::Setting& endpoint);

}  // namespace tempo_admission::policy
