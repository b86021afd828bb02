// Presents the objects of one cluster namespace to the checker as if they were files.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::check {

// Maps a pseudo file name, such as "tracing/service:a", to the object's manifest. The checker
// relates files by directory, so the name uses a colon instead of a second slash. That keeps all
// objects of a namespace in one directory.
using Manifests = std::map<std::string, std::string>;

// Converts a pseudo file name such as "tracing/service:a" to "tracing/service/a", for reports.
[[nodiscard]] inline std::string display_file_name(std::string name) {
  if (const auto colon = name.rfind(':'); colon != name.npos) name[colon] = '/';
  return name;
}

[[nodiscard]] discovery::Survey discover_installations_in_manifests(const Manifests& manifests);

[[nodiscard]] std::vector<NamedText> to_named_texts(Manifests manifests);

// Returns true if `gap` describes a file that Tempo is configured to read, and that only one
// particular ConfigMap could have provided.
[[nodiscard]] bool is_missing_config_map_file(const discovery::Installation& installation,
                                              const Gap& gap);

// Returns the overrides file if a container mounts it with subPath, and null otherwise. The kubelet
// never updates such a file (kubernetes.io/docs/concepts/storage/volumes/#configmap).
[[nodiscard]] const discovery::TempoFile* find_overrides_file_mounted_with_sub_path(
    const discovery::Installation& tempo);

}  // namespace tempo_admission::check
