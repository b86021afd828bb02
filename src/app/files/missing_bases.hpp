// Finds kustomizations whose bases contain Tempo but are outside the paths on the command line. It
// reads those bases only to distinguish Tempo from other programs, and never reads outside the
// repository.
#pragma once

#include <vector>
#include "app/command.hpp"
#include "app/files/file_search.hpp"
#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::app {

// Returns a gap for each kustomization with such a base. The gap lists the paths that the user
// should pass. Outside a Git repository, the working directory counts as the repository, and any
// base beyond it is assumed to contain Tempo.
[[nodiscard]] std::vector<Gap> missing_bases(const CheckCommand& command,
                                             const FoundFiles& found_files);

}  // namespace tempo_admission::app
