// Runs Helm, kustomize and Compose, without a shell. Knows nothing of what they print.
#pragma once

#include <span>
#include <vector>
#include "app/command.hpp"
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/rendered.hpp"
#include "tempo_admission/discovery/render.hpp"

namespace tempo_admission::app {

// Runs up to --jobs renders at a time, and returns a result for each. What a tool says when it
// fails may quote values, so it goes to standard error and into no result. Main thread only.
[[nodiscard]] std::vector<Result<check::RenderOutput>> run_renders(
    const CheckCommand& command, std::span<const discovery::Render> renders);

}  // namespace tempo_admission::app
