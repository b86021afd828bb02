// Groups ConfigMaps by release, that is, by namespace and app.kubernetes.io/instance label.
#pragma once

#include <cstddef>
#include <map>
#include <string>
#include <utility>
#include <vector>
#include "check/resolve/resolved.hpp"
#include "tempo_admission/policy/policy.hpp"
#include "tempo_admission/policy/text_format.hpp"

namespace tempo_admission::check {

// One of Tempo's files in a release's ConfigMap.
struct ReleaseFile {
  std::size_t batch = 0;  // the index of the ConfigMap's batch
  std::string config_map;
  std::string key;
  std::string text;
};

using ReleaseName = std::pair<std::string, std::string>;  // the namespace and the instance label

// Groups the files of this format by Helm release. Only files that a rule checks are included, at
// most one for each ConfigMap. With a single batch there is nothing to compare, so the result is
// empty.
[[nodiscard]] std::map<ReleaseName, std::vector<ReleaseFile>> files_by_release(
    const policy::Policy& policy, policy::TextFormat format, const std::vector<Batch>& batches);

}  // namespace tempo_admission::check
