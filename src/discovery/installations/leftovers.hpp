// Finds the signs of a Tempo that no installation accounts for, in whatever tool's files. Knows no
// tool's language, and never quotes a file.
#pragma once

#include <set>
#include <span>
#include <string>
#include <vector>

#include "discovery/text/repository.hpp"
#include "tempo_admission/base/gap.hpp"
#include "tempo_admission/discovery/installation.hpp"

namespace tempo_admission::discovery {

// Adds a gap to `unread` for each file that has values for Tempo, or that deploys something and
// names Tempo's chart or image. Left out are the files that are `taken`, that the installations
// consist of, or that `unread` has already.
void add_gaps_for_leftover_files(std::span<const Installation> installations,
                                 std::set<std::string> taken, const Repository& repository,
                                 std::vector<Gap>& unread);

}  // namespace tempo_admission::discovery
