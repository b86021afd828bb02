// Runs Helm, kustomize and Compose, without a shell. It does not parse their output.
#pragma once

#include <span>
#include <vector>
#include "app/command.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/rendered.hpp"
#include "tempo_admission/discovery/render.hpp"

namespace tempo_admission::app {

// Runs Helm, kustomize or Compose for each of `renders`, up to --jobs at a time, and returns one
// result for each. A failing tool's error output may quote secret values, so it is printed to
// standard error and kept out of the results. Call this only on the main thread.
[[nodiscard]] std::vector<Result<check::RenderOutput>> run_renders(
    const CheckCommand& command, std::span<const discovery::Render> renders);

}  // namespace tempo_admission::app
