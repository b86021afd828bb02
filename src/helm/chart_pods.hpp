// Works out the environment, user, probes and volumes that Tempo's charts give a container. Its
// flags are handled elsewhere.
#pragma once

#include <cstdint>
#include <vector>
#include "helm/chart_data.hpp"
#include "helm/installation.hpp"
#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::helm {

// Adds the variables from `extraEnv` and `extraEnvFrom` to `tempo`. If the contents of a referenced
// ConfigMap or Secret are unknown, its name is hashed in place of the values.
void add_variables_of_chart(const ChartContainer& container, const Installation& installation,
                            TempoContainer& tempo);

// Sets the file systems, probes, memory limit and user in `tempo`. The user and the read-only root
// are set only if the chart version and all values are known.
void describe_pod(const ChartContainer& container, const Installation& installation,
                  const ChartRelease& release, TempoContainer& tempo);

// Returns whether the values may add an extra container to the pod.
[[nodiscard]] bool may_have_sidecar(const ChartContainer& container,
                                    const Installation& installation);

// Returns the ports that the container's probes connect to. The chart's default probes use
// `default_port`, even if the values give Tempo another port.
[[nodiscard]] std::vector<ProbedPort> probed_ports_of(const ChartContainer& container,
                                                      const Installation& installation,
                                                      const ChartRelease& release,
                                                      std::int64_t default_port);

}  // namespace tempo_admission::helm
