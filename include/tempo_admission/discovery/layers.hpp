// Reads the layers of a release's values and merges them, as the deployment tool and Helm would.
// Does not apply any chart to the result.
#pragma once

#include <string>
#include <vector>

#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/helm/rendering.hpp"

namespace tempo_admission::discovery {

struct MergedValues {
  helm::ReleaseValues values;
  bool is_enabled = true;             // false if a dependency's condition disables the chart
  std::vector<Gap> gaps = {};         // reasons why some values are unknown
  std::vector<std::string> failures;  // "FILE:LINE:COLUMN: why values cannot be read"
};

// Merges the release's layers. `documents` must be able to read every layer's file, and must
// outlive the result.
[[nodiscard]] MergedValues merge_values(const Release& release, Documents& documents);

// Returns the release's parameters as --set and --set-string flags for Helm. Flags are needed
// because a values file cannot pass an integer or set a single list item.
[[nodiscard]] std::vector<std::string> build_set_flags(const Release& release,
                                                       Documents& documents);

// Returns the files that hold the release's layers and their patches, without duplicates.
[[nodiscard]] std::vector<std::string> files_of(const Release& release);

}  // namespace tempo_admission::discovery
