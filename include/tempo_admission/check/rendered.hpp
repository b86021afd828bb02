// Supports `--render`: replaces installations with the output of tools such as Helm, and maps
// findings in that output back to the user's files. The caller runs the tools.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <vector>
#include "tempo_admission/base/result.hpp"
#include "tempo_admission/check/result.hpp"
#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::check {

// The output of a tool such as Helm or kustomize. If the tool fails, an error is returned instead,
// whose message must not quote the tool's output.
struct RenderOutput {
  std::string text;
  bool lacks_variables = false;  // some variables were not substituted
};
using RunRenders =
    std::function<std::vector<Result<RenderOutput>>(std::span<const discovery::Render>)>;

struct RenderedText {
  discovery::Render render;
  std::string text;
};

struct RenderedFiles {
  std::map<std::string, RenderedText> rendered;  // by pseudo file name
  std::set<std::string> covered;  // The user's files that are checked through the rendered output.
};

// Finds installations like discovery::survey(), but also runs Helm or a similar tool through `run`,
// and stores the output in `rendered_files`. `read` must return that output when given its pseudo
// file name. If the tool fails, the installation is kept, and a `Gap` records the failure.
[[nodiscard]] discovery::Survey discover_and_render_installations(
    std::span<const discovery::FileFacts> facts, std::vector<std::string_view> files,
    const discovery::ReadFile& read, const std::string& namespace_name, const RunRenders& run,
    RenderedFiles& rendered_files);

// Rewrites the locations in `run` that refer to rendered output, so that they refer to the user's
// files. Also removes all edits from `run`.
void map_findings_to_sources(const RenderedFiles& rendered_files, const discovery::ReadFile& read,
                             CheckRun& run);

}  // namespace tempo_admission::check
