// What a write means for a workload's pods, and how healthy they are.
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

// Returns whether the workload's pod template was written after the ConfigMap's data.
[[nodiscard]] bool config_map_predates_pods(const kube::Object& config_map,
                                            const kube::Object& workload);

[[nodiscard]] bool downgrades_tempo(const Workload& before, const Workload& after);

}  // namespace tempo_admission::admission
