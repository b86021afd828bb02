// Plans the Helm commands for a release, and the kustomize or Compose commands for a build. Does
// not run them.
#pragma once

#include <span>
#include <string>
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/render.hpp"

namespace tempo_admission::discovery {

// Both functions add their commands to `render`. An error's message is worded as the reason of a
// `Gap`. `charts` are the releases in the build's `helmCharts`.
[[nodiscard]] Result<void> add_helm_runs(const ChartRecipe& recipe, Repository& repository,
                                         Render& render);
[[nodiscard]] Result<void> add_build_runs(const BuildRecipe& build,
                                          std::span<const Installation> charts,
                                          Repository& repository, Render& render);

// Returns a "helm template ..." command to show to the user. Returns an empty string if some values
// are not plain files, or if the command needs a URL, which a report would truncate.
[[nodiscard]] std::string format_helm_command(const ChartRecipe& recipe);

}  // namespace tempo_admission::discovery
