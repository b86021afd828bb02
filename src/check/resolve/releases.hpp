// The ConfigMaps of one release: those with one namespace and one label app.kubernetes.io/instance.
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

// A file of Tempo in a ConfigMap of a release.
struct ReleaseFile {
  std::size_t batch = 0;  // the ConfigMap's, by its number
  std::string config_map;
  std::string key;
  std::string text;
};

using ReleaseName = std::pair<std::string, std::string>;  // the namespace and the label

// The files of this format that rules judge, at most one of each ConfigMap.
[[nodiscard]] std::map<ReleaseName, std::vector<ReleaseFile>> files_by_release(
    const policy::Policy& policy, policy::TextFormat format, const std::vector<Batch>& batches);

}  // namespace tempo_admission::check
