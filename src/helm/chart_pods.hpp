// The environment and the volumes that Tempo's charts give a container. Knows nothing of its flags.
#pragma once

#include <vector>
#include "helm/chart_data.hpp"
#include "helm/installation.hpp"
#include "tempo_admission/base/tempo_container.hpp"
#include "tempo_admission/helm/pod_spec.hpp"

namespace tempo_admission::helm {

// A ConfigMap or Secret that the release does not know counts by its name.
[[nodiscard]] Environment environment_in_chart(const ChartContainer& container,
                                               const Installation& installation);

// Only what the values mount, and all of it counts as writable.
[[nodiscard]] std::vector<FileSystem> mounts_in_chart(const ChartContainer& container,
                                                      const Installation& installation);

}  // namespace tempo_admission::helm
