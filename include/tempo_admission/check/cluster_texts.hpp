// The objects of one namespace of a cluster, as texts for the engine.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/check/options.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::check {

// By the name of its text. The engine relates texts by their directories, so all are in one.
using Manifests = std::map<std::string, std::string>;

// Returns the object of a text as reports name it: "tracing/service/a" of "tracing/service:a".
[[nodiscard]] inline std::string display_file_name(std::string name) {
  if (const auto colon = name.rfind(':'); colon != name.npos) name[colon] = '/';
  return name;
}

[[nodiscard]] discovery::Survey survey_manifests(const Manifests& manifests);

[[nodiscard]] std::vector<NamedText> to_named_texts(Manifests manifests);

// Whether the gap is a file that only one ConfigMap could have.
[[nodiscard]] bool is_missing_config_map_file(const discovery::Installation& installation,
                                              const Gap& gap);

// The overrides file, if a container mounts it with subPath; otherwise null. The kubelet never
// updates such a file (kubernetes.io/docs/concepts/storage/volumes/#configmap).
[[nodiscard]] const discovery::TempoFile* find_sub_path_overrides(
    const discovery::Installation& tempo);

}  // namespace tempo_admission::check
