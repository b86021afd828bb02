// Decides whether a values file stands alone, or may be merged with other values files.
#pragma once

#include <vector>

#include "discovery/installations/draft.hpp"
#include "discovery/text/repository.hpp"

namespace tempo_admission::discovery {

// Sets Release::is_only_values_file for the values that no release refers to. A file may be a layer
// if other values for Tempo are in its directory, above it or below it, or if any such values are
// in a directory with a name like "base".
void mark_standalone_values_files(std::vector<InstallationDraft>& drafts,
                                  const Repository& repository);

}  // namespace tempo_admission::discovery
