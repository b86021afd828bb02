// Warns about risky changes in files that cannot be checked, such as templates and encrypted
// values. Their lines are compared, so that a change that loses traces does not go unnoticed.
#pragma once

#include <set>
#include <string>
#include <vector>
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"

namespace tempo_admission::check {

// Returns the files that declare the installation, hold its Helm values, or contain settings of it
// that could not be resolved.
[[nodiscard]] std::set<std::string> source_files_of(const ResolvedInstallation& resolved);

// Returns the unchecked files that exist in both states and differ in a line about retention,
// storage or multitenancy. It uses the file names of `after`.
[[nodiscard]] std::vector<std::string> find_unchecked_files_with_risky_changes(const State& before,
                                                                               const State& after);

}  // namespace tempo_admission::check
