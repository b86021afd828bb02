// Decides whether a values file stands alone, or may be merged with other values files.
#pragma once

#include <vector>

#include "discovery/installations/draft.hpp"
#include "discovery/text/repository.hpp"

namespace tempo_admission::discovery {

// Sets Release::is_only_values_file for each values file that no release refers to and that seems
// to be complete. A file may instead be one layer of several if more Tempo values exist nearby: in
// the same, a parent or a child directory, or in any directory with a name like "base".
void mark_standalone_values_files(std::vector<InstallationDraft>& drafts,
                                  const Repository& repository);

}  // namespace tempo_admission::discovery
