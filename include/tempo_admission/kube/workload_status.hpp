// What the status of a Deployment, a StatefulSet or a DaemonSet says about its pods.
#pragma once

#include "tempo_admission/kube/object.hpp"

namespace tempo_admission::kube {

[[nodiscard]] bool has_ready_pods(const Object& workload);
[[nodiscard]] bool has_unavailable_pods(const Object& workload);
// Returns whether all its pods are ready, and no rollout waits to replace them.
[[nodiscard]] bool is_rollout_complete(const Object& workload);

}  // namespace tempo_admission::kube
