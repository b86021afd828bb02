// The traces that a workload loses by its flags, variables, volumes or mounted files.
#pragma once

#include <string_view>
#include <vector>
#include "admission/mounted_files.hpp"
#include "admission/rollout.hpp"
#include "tempo_admission/policy/setup.hpp"

namespace tempo_admission::admission {

inline constexpr std::string_view pod_field = "spec.template";

// What is known of each Tempo in the pod without reading a ConfigMap.
[[nodiscard]] std::vector<policy::Setup> setups_without_files(const Rollout& rollout,
                                                              const Workload& workload);

// Compares each new setup with the old one in its place. If the workload is refused, it also warns
// of a loss that the stored one faces at its next restart.
void check_losses(Rollout& rollout, std::vector<policy::Setup> before,
                  std::vector<policy::Setup> after, const Workload& workload);

}  // namespace tempo_admission::admission
