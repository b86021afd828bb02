// The runs of Helm for one release, and of kustomize or Compose for one build. Runs nothing.
#pragma once

#include <span>
#include <string>
#include "discovery/text/repository.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/render.hpp"

namespace tempo_admission::discovery {

// These add to a render. An error is the reason of a gap. `charts` are the build's `helmCharts`.
[[nodiscard]] Result<void> add_helm_runs(const ChartRecipe& recipe, Repository& repository,
                                         Render& render);
[[nodiscard]] Result<void> add_build_runs(const BuildRecipe& build,
                                          std::span<const Installation> charts,
                                          Repository& repository, Render& render);

// "helm template ...". Empty unless files have all the values, and it needs no URL, which a report
// would cut.
[[nodiscard]] std::string format_helm_command(const ChartRecipe& recipe);

}  // namespace tempo_admission::discovery
