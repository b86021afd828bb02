// Finds kustomizations whose bases contain Tempo but are outside the paths on the command line. It
// reads those bases only to distinguish Tempo from other programs, and never reads outside the
// repository.
#pragma once

#include <vector>
#include "app/command.hpp"
#include "app/files/file_search.hpp"
#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::app {

// Returns one `Gap` for each kustomization whose base contains Tempo but is outside the paths on
// the command line. Its message lists the paths that the user should pass. Outside a Git
// repository, files beyond the working directory are not read, and a base there is assumed to
// contain Tempo.
[[nodiscard]] std::vector<Gap> missing_bases(const CheckCommand& command,
                                             const FoundFiles& found_files);

}  // namespace tempo_admission::app
