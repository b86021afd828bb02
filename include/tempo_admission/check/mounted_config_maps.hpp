// Checks the ConfigMaps that one workload mounts. The ConfigMaps are already decoded and the
// findings need no source locations, so only Tempo's own files have to be parsed.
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
  std::vector<discovery::Installation> installations = {};  // each has at least one container
  // One result for each combination of a ConfigMap and a `Setup` (image and flags) that reads it.
  std::vector<CheckResult> results = {};
  std::vector<policy::Setup> setups = {};  // one for each installation, with its version set
};

using ConfigMapsByName = std::map<std::string, kube::Object>;

// Checks the files that `workload` mounts from `config_maps`. All objects must be in
// `options.namespace_name`, and `unpack_limits.effort` must be set.
[[nodiscard]] MountedCheckResult check_mounted_config_maps(const policy::Policy& policy,
                                                           const CheckOptions& options,
                                                           const discovery::FileFacts& workload,
                                                           const ConfigMapsByName& config_maps,
                                                           const yaml::Limits& unpack_limits);

}  // namespace tempo_admission::check
