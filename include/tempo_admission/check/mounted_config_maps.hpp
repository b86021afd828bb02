// Resolves and judges one workload with the ConfigMaps that it mounts. Those are decoded already,
// and no finding is placed, so only Tempo's own files are parsed.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tempo_admission/check/options.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/kube/object.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/setup.hpp"
#include "tempo_admission/yaml/limits.hpp"

namespace tempo_admission::check {

struct MountedCheckResult {
  std::vector<discovery::Installation> installations = {};  // each has a container
  std::vector<CheckResult> results = {};   // for each ConfigMap and each way to read it
  std::vector<policy::Setup> setups = {};  // one for each Tempo, with its version
};

using ConfigMapsByName = std::map<std::string, kube::Object>;

// All objects are in the namespace of the options. `unpack_limits` must have an effort.
[[nodiscard]] MountedCheckResult check_mounted_config_maps(const policy::Policy& policy,
                                                           const CheckOptions& options,
                                                           const discovery::FileFacts& workload,
                                                           const ConfigMapsByName& config_maps,
                                                           const yaml::Limits& unpack_limits);

}  // namespace tempo_admission::check
