// Changes to files that cannot be judged, such as templates and encrypted values. A look at their
// lines keeps a loss there from passing in silence.
#pragma once

#include <set>
#include <string>
#include <vector>
#include "tempo_admission/check/comparison.hpp"
#include "tempo_admission/check/resolved_installation.hpp"

namespace tempo_admission::check {

// The files that the installation is declared in, and those of its values.
[[nodiscard]] std::set<std::string> source_files_of(const ResolvedInstallation& one);

// The files of both states that are not judged, and in which a line about retention, storage or
// multitenancy differs. The names are those of `after`.
[[nodiscard]] std::vector<std::string> find_risky_unjudged_changes(const State& before,
                                                                   const State& after);

}  // namespace tempo_admission::check
