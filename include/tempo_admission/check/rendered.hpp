// Puts what tools have rendered in the place of the installations that the files describe, and
// leads its findings back to the files. Starts no program itself.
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

// What a render printed. An error says why there is nothing, and quotes nothing of the tool's.
struct RenderOutput {
  std::string text;
  bool lacks_variables = false;  // the tool has put nothing in their place
};
using RunRenders =
    std::function<std::vector<Result<RenderOutput>>(std::span<const discovery::Render>)>;

struct RenderedText {
  discovery::Render render;
  std::string text;
};

struct RenderedFiles {
  std::map<std::string, RenderedText> rendered;  // by the name that stands for a file's
  std::set<std::string> covered;                 // the files that are judged through these
};

// As discovery::survey(); `read` must also return the texts that this adds to `made`. An
// installation whose render fails stays as it is, with one more gap.
[[nodiscard]] discovery::Survey survey_with_rendering(std::span<const discovery::FileFacts> facts,
                                                      std::vector<std::string_view> files,
                                                      const discovery::ReadFile& read,
                                                      const std::string& namespace_name,
                                                      const RunRenders& run, RenderedFiles& made);

// Moves all that `run` says about rendered texts to the user's files, and removes its edits.
void map_findings_to_sources(const RenderedFiles& texts, const discovery::ReadFile& read,
                             CheckRun& run);

}  // namespace tempo_admission::check
