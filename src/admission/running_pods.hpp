// Helpers that determine how a write affects a workload's pods.
#pragma once

#include <cstdint>

#include "admission/pod_template.hpp"
#include "tempo_admission/kube/admission_review.hpp"
#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::admission {

[[nodiscard]] std::int64_t replicas_of(const kube::Object& workload);

// Returns whether the write changes the pod template, or scales up from zero. Adding replicas to a
// running workload does not count, because scaling must work in an emergency.
[[nodiscard]] bool starts_pods(const kube::AdmissionRequest& request);

// Returns whether the ConfigMap's data was last written before the workload's pod template.
[[nodiscard]] bool config_map_predates_pods(const kube::Object& config_map,
                                            const kube::Object& workload);

[[nodiscard]] bool downgrades_tempo(const Workload& before, const Workload& after);

}  // namespace tempo_admission::admission
