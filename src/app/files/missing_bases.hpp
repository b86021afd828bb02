// Finds the kustomizations that build on a Tempo outside the given paths. It reads what they
// include only to tell Tempo from other programs, and never leaves the repository.
#pragma once

#include <vector>
#include "app/command.hpp"
#include "app/files/file_search.hpp"
#include "tempo_admission/base/gap.hpp"

namespace tempo_admission::app {

// A gap for each such kustomization, with the paths that include its bases. Outside git, the
// current directory stands for the repository, and whatever lies beyond it may be Tempo's.
[[nodiscard]] std::vector<Gap> missing_bases(const CheckCommand& command, const FoundFiles& found);

}  // namespace tempo_admission::app
