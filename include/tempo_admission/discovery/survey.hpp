// Finds Tempo installations by following the references between files. A reference can only resolve
// to one of the listed files. These functions are pure and may be called from any thread.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "tempo_admission/discovery/documents.hpp"
#include "tempo_admission/discovery/file_facts.hpp"
#include "tempo_admission/discovery/installation.hpp"
#include "tempo_admission/discovery/render.hpp"
#include "tempo_admission/discovery/survey_result.hpp"

namespace tempo_admission::discovery {

// Finds all installations. `files` lists every file, including those that were not examined. `read`
// is called only for referenced files, kustomizations and Terraform files. If `namespace_name` is
// not empty, Helm renders releases that have no namespace into it.
[[nodiscard]] Survey survey(std::span<const FileFacts> facts, std::vector<std::string_view> files,
                            ReadFile read, Rendering rendering = Rendering::off,
                            const std::string& namespace_name = {});

struct ValuesSurvey {
  std::vector<Installation> installations;  // each has a release, which may be of any chart
  std::vector<std::string> failures;        // "FILE: why it cannot be values"
};

// Surveys files that the user has specified as Helm values. They must already be in `documents`.
// The result starts with one release whose layers are the plain values files, in their order, and
// continues with the releases that the other files declare.
[[nodiscard]] ValuesSurvey survey_values(std::span<const std::string> files, Documents& documents);

// Returns names, such as those of mounted ConfigMaps, that link Tempo's files to other files but do
// not contain "tempo". Pass them to may_concern_tempo(), which would otherwise skip those other
// files.
[[nodiscard]] std::vector<std::string> linking_names(std::span<const FileFacts> facts);

}  // namespace tempo_admission::discovery
