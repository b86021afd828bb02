// What a kustomization includes. Knows nothing of where that leads.
#pragma once

#include <array>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/discovery/documents.hpp"

namespace tempo_admission::discovery {

// A path to a directory means the first of these files that it has.
inline constexpr auto kustomization_names =
    std::to_array<std::string_view>({"kustomization.yaml", "kustomization.yml", "Kustomization"});

// Its resources, bases and components, as they are written.
[[nodiscard]] std::vector<std::string> included_paths(const std::string& kustomization,
                                                      Documents& documents);

}  // namespace tempo_admission::discovery
