// Lists the paths that a kustomization includes, without resolving them.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// When a path refers to a directory, kustomize reads the first of these files that exists there.
inline constexpr auto kustomization_names =
    std::to_array<std::string_view>({"kustomization.yaml", "kustomization.yml", "Kustomization"});

// Returns the kustomization's resources, bases and components, as they are spelled in the file.
[[nodiscard]] std::vector<std::string> included_paths(const std::string& kustomization,
                                                      Documents& documents);

}  // namespace tempo_admission::discovery
