// The environment, user, probes and volumes that Tempo's charts give a container. Knows nothing of
// its flags.
#pragma once

#include <cstdint>
#include <vector>
#include "helm/chart_data.hpp"
#include "helm/installation.hpp"
#include "tempo_admission/base/tempo_container.hpp"

namespace tempo_admission::helm {

// A ConfigMap or Secret that the release does not know counts by its name.
void add_variables_of_chart(const ChartContainer& container, const Installation& installation,
                            TempoContainer& tempo);

// Sets the file systems, the probes and the user. The user and the chart's read-only root are known
// only if the release of the chart and all values are.
void describe_pod(const ChartContainer& container, const Installation& installation,
                  const ChartRelease& release, TempoContainer& tempo);

// Whether the values may write a container into the pod that the chart does not have.
[[nodiscard]] bool may_have_sidecar(const ChartContainer& container,
                                    const Installation& installation);

// The ports that the container's probes ask. The chart's own probes ask `default_port`, whichever
// port the values give Tempo.
[[nodiscard]] std::vector<ProbedPort> probed_ports_of(const ChartContainer& container,
                                                      const Installation& installation,
                                                      const ChartRelease& release,
                                                      std::int64_t default_port);

}  // namespace tempo_admission::helm
