// Reads the layers of a release's values and merges them, as its tool and Helm do. Knows nothing of
// what charts make of the values.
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
  bool is_enabled = true;             // false: a condition turns the chart off
  std::vector<Gap> gaps = {};         // that only the values show
  std::vector<std::string> failures;  // "FILE:LINE:COLUMN: why values cannot be read"
};

// The values borrow from `documents`, which must have all files of the layers.
[[nodiscard]] MergedValues merge_values(const Release& release, Documents& documents);

// Its parameters as Helm's flags: no values file can hold an integer or set one item of a list.
[[nodiscard]] std::vector<std::string> build_set_flags(const Release& release,
                                                       Documents& documents);

// The files of the layers and of their patches, each once.
[[nodiscard]] std::vector<std::string> files_of(const Release& release);

}  // namespace tempo_admission::discovery
