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

// Both functions add their commands to `render`. On failure, the message is a clause such as "its
// chart has no tag", to be shown after "not rendered: ". `charts` are the releases in the build's
// `helmCharts`.
[[nodiscard]] Result<void> plan_helm_template_commands(const HelmTemplateRecipe& recipe,
                                                       Repository& repository, Render& render);
[[nodiscard]] Result<void> plan_kustomize_or_compose_commands(const KustomizeOrComposeRecipe& build,
                                                              std::span<const Installation> charts,
                                                              Repository& repository,
                                                              Render& render);

// Returns a "helm template ..." command to show to the user, or an empty string if no simple
// command exists. All values must be in plain files. The chart must not need a URL, because reports
// truncate URLs.
[[nodiscard]] std::string format_helm_command(const HelmTemplateRecipe& recipe);

}  // namespace tempo_admission::discovery
