// Reads the state of the pods from the status of a Deployment, a StatefulSet or a DaemonSet.
#pragma once

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

[[nodiscard]] bool has_ready_pods(const Object& workload);
[[nodiscard]] bool has_unavailable_pods(const Object& workload);
// Returns whether all of the workload's pods are ready, and no pending rollout will replace them.
[[nodiscard]] bool is_rollout_complete(const Object& workload);

}  // namespace tempo_admission::kube
