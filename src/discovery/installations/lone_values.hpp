// Decides whether a values file stands alone, or may be merged with other values files.
#pragma once

#include <vector>

#include "discovery/installations/draft.hpp"
#include "discovery/text/repository.hpp"

namespace tempo_admission::discovery {

// Sets Release::is_only_values_file for each values file that no release refers to. The flag stays
// false if the file may be one layer of several: when other Tempo values are in the same, a parent
// or a child directory, or in any directory with a name like "base".
void mark_standalone_values_files(std::vector<InstallationDraft>& drafts,
                                  const Repository& repository);

}  // namespace tempo_admission::discovery
