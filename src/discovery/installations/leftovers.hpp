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

// Adds a gap to `unread_files` for each file that has Helm values for Tempo, or that deploys
// something and mentions Tempo's chart or image. Skips files that are in `accounted_files`, belong
// to an installation, or are already in `unread_files`.
void add_gaps_for_leftover_files(std::span<const Installation> installations,
                                 std::set<std::string> accounted_files,
                                 const Repository& repository, std::vector<Gap>& unread_files);

}  // namespace tempo_admission::discovery
