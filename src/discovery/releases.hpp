// Follows the references of releases to their charts and values, among the given files. Reads no
// values.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "discovery/file_names.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/helm/release.hpp"

namespace tempo_admission::discovery {

struct FoundRelease {
  std::string_view tool;
  Place place;
  std::string name;
  Release release = {};
  bool is_tempos = false;                 // by its chart, or by settings that only Tempo has
  bool needs_rendering = false;           // its chart is not Grafana's, or its values are not YAML
  std::vector<std::string> missing = {};  // layers that are in none of the files
};

// The releases of all charts. Values that an overlay adds to a release make one more release: a
// patch, another ConfigMap of the same name, or another values file beside a Chart.yaml. So does a
// key `values.yaml` that no release refers to.
[[nodiscard]] std::vector<FoundRelease> releases_in(std::span<const FileFacts> facts,
                                                    const FileNames& files);

}  // namespace tempo_admission::discovery
