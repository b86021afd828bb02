// Finds signs of a Tempo deployment that no discovered installation accounts for. Searches files of
// any language without parsing them, and never quotes their contents.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Adds to `unread_files` each file that seems to deploy Tempo in a way that discovery did not
// understand. Such a file has Helm values for Tempo, or is deployment code that mentions Tempo's
// chart or image. Skips files that are in `accounted_files`, belong to an installation, or are
// already listed.
void report_unrecognized_tempo_deployments(std::span<const Installation> installations,
                                           std::set<std::string> accounted_files,
                                           const Repository& repository,
                                           std::vector<Gap>& unread_files);

}  // namespace tempo_admission::discovery
