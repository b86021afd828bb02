// Chooses the installations that the real tools have to render, and says how.
#pragma once

#include <span>
#include <string>
#include <vector>

#include "discovery/found.hpp"

namespace tempo_admission::discovery {

// As conclude(), but a chart of the user's own that has Tempo is an installation, too. One that
// cannot be rendered gets a gap that says why, or what to run instead.
void conclude_with_renders(std::vector<Found> found, const Scopes& scopes, Repository& repository,
                           Survey& result);

// These add to a render. An error is the reason of a gap. `charts` are the build's `helmCharts`.
[[nodiscard]] Result<void> add_helm_runs(const ChartRecipe& recipe, Repository& repository,
                                         Render& render);
[[nodiscard]] Result<void> add_build_runs(const BuildRecipe& build,
                                          std::span<const Installation> charts,
                                          Repository& repository, Render& render);

// "helm template ...". Empty unless files have all the values, and it needs no URL, which a report
// would cut.
[[nodiscard]] std::string helm_command(const ChartRecipe& recipe);

}  // namespace tempo_admission::discovery
